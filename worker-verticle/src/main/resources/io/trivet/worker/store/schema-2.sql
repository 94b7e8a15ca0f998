-- Returns the same as the function in schema.sql, but "offset 0" forces one lookup for each key. After a drain, the
-- statistics describe an empty table, and the planner would read all rows for each call.
create or replace function passed_over(partitions int[], fills int[], keys bytea[], ballots bigint[], steps bigint[])
returns bigint[] language sql stable as $$
  select array_agg(v.value order by i.at, v.place)
  from unnest($1::int[], $2::int[], $3::bytea[], $4::bigint[], $5::bigint[]) with ordinality
      as i(partition, fill, key, ballot, step, at),
    lateral (
      select r.ballot, r.step, r.digest from rows r
      where (r.partition, r.fill, r.key) = (i.partition, i.fill, i.key) and (r.ballot, r.step) >= (i.ballot, i.step)
      offset 0
    ) o,
    unnest(array[i.at, o.ballot, o.step, o.digest]) with ordinality as v(value, place)
$$;
