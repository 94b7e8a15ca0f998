-- Finds the given rows that are not newer than the stored rows. Returns four numbers for each: its position, then the
-- stored row's ballot, step and digest. The function is stable, so it sees the table as it was before the calling
-- statement. Few upserts need this query; inlined, it would add setup cost to all of them.
create function passed_over(partitions int[], fills int[], keys bytea[], ballots bigint[], steps bigint[])
returns bigint[] language sql stable as $$
  select array_agg(v.value order by i.at, v.place)
  from unnest($1::int[], $2::int[], $3::bytea[], $4::bigint[], $5::bigint[]) with ordinality
      as i(partition, fill, key, ballot, step, at)
    join rows o using (partition, fill, key),
    unnest(array[i.at, o.ballot, o.step, o.digest]) with ordinality as v(value, place)
  where (o.ballot, o.step) >= (i.ballot, i.step)
$$;
