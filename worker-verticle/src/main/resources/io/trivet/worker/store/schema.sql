-- The tables of a worker; see docs/internals/storage.md. To change them, add a script to DatabaseSchema.java.
-- No table lets vacuum truncate it, because that would block other statements.

-- One row: the database's identity, its number of starts (incarnation), and the newest saved cluster map.
-- timeline is the last PostgreSQL timeline that the worker has accepted; see PromotedDatabaseCheck.java.
-- schema_version counts the scripts that have run. cluster_version is the highest of all saved maps, and release is
-- the last one to start. Every release reads these three columns before it changes anything, so they never change.
create table node (
  only_one boolean primary key default true check (only_one),
  schema_version int not null default 0,
  cluster_version int not null default 0,
  release text not null default '',
  identity uuid not null default gen_random_uuid(),
  incarnation bigint not null default 0,
  nonce bigint not null default 0,
  timeline bigint not null default 1,
  map_version bigint not null default 0,
  map bytea
) with (fillfactor = 50, vacuum_truncate = off);

-- The newest lineage seen of each other worker, used to detect restored or copied databases. beat is a commit count.
create table lives (
  identity uuid primary key,
  incarnation bigint not null,
  nonce bigint not null,
  beat bigint not null
) with (fillfactor = 50, vacuum_truncate = off);

-- The fence number and commit count (beat) of each lane; see Fence.java. Every write statement updates its lane's row,
-- so pages need room for many row versions. A long transaction keeps them all. With the era in the key, a lookup reads
-- at most 1,024 versions. The era changes rarely, so most updates touch no index. Fence.java has the same divisor.
create table fences (
  lane int not null,
  fence bigint not null,
  beat bigint not null,
  era bigint generated always as (beat / 1024) stored,
  primary key (lane, era)
) with (fillfactor = 10, vacuum_truncate = off, autovacuum_vacuum_threshold = 5000, autovacuum_vacuum_scale_factor = 0);

-- The promise and config of each partition's acceptor, kept even after the partition is dropped. fill is the
-- partition's current generation: rows with a lower fill are invisible and await deletion.
create table partitions (
  partition int primary key,
  fill int not null,
  promised bigint not null,
  session bigint not null,
  epoch int,
  voters int[],
  next int[]
) with (fillfactor = 50, vacuum_truncate = off);

-- Repeats the table "partitions" on other pages; see LostPageCheck.java.
create table partition_copies (
  partition int primary key,
  content text not null
) with (fillfactor = 50, vacuum_truncate = off);

create function content_of(p partitions) returns text language sql stable
  as $$ select row(p.partition, p.fill, p.promised, p.session, p.epoch, p.voters, p.next)::text $$;

-- One row for each key; a null value is a tombstone. state has the whole row except its value; see RowColumns.java. The
-- other columns repeat the fields that SQL needs. due_at is a value's expiry, or the time of a tombstone's last change.
-- It is 0 while the row has an intent. Unless due_at changes, an update touches no index while its page has room.
create table rows (
  partition int not null,
  fill int not null,
  ballot bigint not null,
  step bigint not null,
  version bigint not null,
  digest bigint not null,
  due_at bigint,
  key bytea not null,
  state bytea not null,
  value bytea,
  primary key (partition, fill, key)
) with (fillfactor = 90, vacuum_truncate = off, toast.vacuum_truncate = off, autovacuum_vacuum_scale_factor = 0.1);

create index rows_due on rows (partition, fill, due_at, key) where due_at is not null;

-- Compressing costs more than it saves, also for a large state with a history, because each write replaces it.
alter table rows alter column value set storage external, alter column state set storage external;

-- The keys of each recent statement, in one record; see UnsettledKeys.java. A null key stands for all keys of its
-- partition, and a negative partition for no key.
create sequence positions;

create table written_keys (
  lane int not null,
  position bigint not null default nextval('positions'),
  partitions int[] not null,
  keys bytea[] not null,
  primary key (lane, position)
) with (toast_tuple_target = 8160, vacuum_truncate = off, toast.vacuum_truncate = off);

alter table written_keys
  alter column partitions set storage external, alter column partitions set statistics 0,
  alter column keys set storage external, alter column keys set statistics 0;

-- The entries of written_keys that were not settled in time.
create table unsettled (
  position bigint not null,
  partition int not null,
  key bytea
) with (vacuum_truncate = off);

create index on unsettled (partition);

-- No query plan depends on statistics for these columns, and collecting them costs about a CPU second each time.
alter table rows
  alter column ballot set statistics 0,
  alter column step set statistics 0,
  alter column version set statistics 0,
  alter column digest set statistics 0,
  alter column state set statistics 0,
  alter column value set statistics 0;

-- PostgreSQL samples 300 rows for each unit of the highest target. The default of 100 would read 30,000 pages.
alter table rows
  alter column partition set statistics 5,
  alter column fill set statistics 5,
  alter column due_at set statistics 5,
  alter column key set statistics 5;

-- The newest rows of frequently written keys, until they are moved into the table "rows"; see RowLog.java. Each commit
-- appends at most one record, which is numbered with the lane's commit count. previous is the record that the same
-- connection has appended before.
create table log (
  lane int not null,
  record bigint not null,
  content bytea not null,
  previous bigint not null,
  primary key (lane, record)
) with (toast_tuple_target = 8160, vacuum_truncate = off, toast.vacuum_truncate = off);

alter table log alter column content set storage external, alter column content set statistics 0;

-- All records of a lane's log up to this record have been deleted; see LogTable.java.
create table checkpoints (
  lane int primary key,
  record bigint not null
) with (fillfactor = 50, vacuum_truncate = off);

-- Finds the given rows that are not newer than the stored rows. Returns four numbers for each: its position, then the
-- stored row's ballot, step and digest. The function is stable, so it sees the table as it was before the calling
-- statement. Few upserts need this query; inlined, it would add setup cost to all of them.
-- "offset 0" forces one lookup for each key. After a drain, the statistics describe an empty table, and the planner
-- would read all rows for each call.
create function passed_over(partitions int[], fills int[], keys bytea[], ballots bigint[], steps bigint[])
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

-- Not "parallel safe", because before PostgreSQL 17 a parallel query cannot catch an error.
create function readable(bytes bytea) returns text language plpgsql immutable strict as $$
begin
  return convert_from(bytes, 'UTF8');
exception when others then
  return null;
end
$$;

create function moment(millis bigint) returns timestamptz language sql immutable strict parallel safe
  as $$ select case when millis between 0 and 253402300799999 then to_timestamp(millis / 1000.0) end $$;

create function stamp(ballot bigint, step bigint) returns text language sql immutable strict parallel safe
  as $$ select 'e' || (ballot >> 43) || '.' || (ballot >> 16 & 134217727) || '.' || (ballot & 65535) || '#' || step $$;

-- A readable view for psql: every current key of this worker, including tombstones.
create view entries as
select
  r.partition,
  coalesce(readable(r.key), encode(r.key, 'escape')) as key,
  readable(r.value) as value,
  r.value is null as deleted,
  octet_length(r.value) as bytes,
  r.version,
  stamp(r.ballot, r.step) as stamp,
  case when r.value is not null then moment(nullif(r.due_at, 0)) end as expires_at,
  r.key as key_bytes,
  r.value as value_bytes
from rows r left join partitions p using (partition)
where r.fill = coalesce(p.fill, 0) and r.key <> ''::bytea;

comment on view entries is 'All keys that this Trivet worker stores. The value is null if it is not text.';
comment on table rows is 'The data of this Trivet worker. Never edit it: other replicas would not see the change.';
comment on table log is 'The newest writes of this Trivet worker. Never edit it: confirmed writes would be lost.';

-- The rest detects and confines damage; see "Damage" in docs/internals/storage.md.

create function damaged(reason text) returns boolean language plpgsql as $$
begin
  raise data_corrupted using message = reason;
end
$$;

-- The remaining functions are slow. A worker calls them only after it has met damage.

-- The worker then builds a new index; see ListIndex.java.
create function discard_list_index(index_name text) returns boolean language plpgsql as $$
begin
  execute format('alter index if exists %I rename to rows_by_key_unused', index_name);
  return true;
end
$$;

-- Raises the error again, unless it is about the table "rows" or its TOAST table. Every translation names the relation.
create function require_row_damage(error text) returns boolean language sql as $$
  select case
    when error ~ format('(%s|%s|%s)\M', pg_relation_filepath(c.oid), pg_relation_filepath(t.oid), t.relname) then true
    else damaged(error) end
  from pg_class c join pg_class t on t.oid = c.reltoastrelid where c.oid = 'rows'::regclass
$$;

-- Returns a stub with the stamp zero in place of an unreadable row. The stub keeps the digest if that is readable.
-- The column "version" carries the xmin of the row, or zero if that is unreadable.
create function row_or_stub(p int, f int, k bytea, whole boolean)
returns setof rows language plpgsql stable rows 1 as $$
declare
  r rows;
begin
  select p, f, k, (random() * 9e18)::bigint, '', 0 into r.partition, r.fill, r.key, r.digest, r.state, r.version;
  select ballot, step, digest, due_at, case when value is not null then ''::bytea end, xmin::text
  into strict r.ballot, r.step, r.digest, r.due_at, r.value, r.version
  from rows where (partition, fill, key) = (p, f, k) and case when (partition, fill, key) = (p, f, k) then true end;
  if whole then
    select state || '', value || '' into r.state, r.value
    from rows where (partition, fill, key, digest) = (p, f, k, r.digest);
  end if;
  return next r;
exception
  when no_data_found then return;
  when data_corrupted or too_many_rows then
    perform require_row_damage(sqlerrm) where sqlstate = 'XX001';
    select 0, 0, null, '' into r.ballot, r.step, r.due_at, r.value;
    return next r;
end
$$;

create function has_row_between(p int, f int, low bytea, below bytea)
returns boolean language plpgsql stable as $$
begin
  perform from rows where (partition, fill) = (p, f) and key >= low and key < below
    and case when (partition, fill) = (p, f) and key >= low then true end order by key limit 1;
  return found;
exception when data_corrupted then
  return require_row_damage(sqlerrm);
end
$$;

-- The index tests a key before PostgreSQL reads its row. So a bisection finds the key of a row on an unreadable page.
create function first_key(p int, f int, low bytea) returns bytea language plpgsql stable as $$
declare
  k bytea := '';
  higher bytea;
begin
  return (select key from rows where (partition, fill) = (p, f) and key >= low
    and case when (partition, fill) = (p, f) and key >= low then true end order by key limit 1);
exception when data_corrupted then
  for place in 0..1024 loop
    if has_row_between(p, f, low, k || '\x00'::bytea) then
      return k;
    end if;
    k := k || '\x00'::bytea;
    for digit in reverse 7..0 loop
      higher := set_bit(k, 8 * place + digit, 1);
      k := case when has_row_between(p, f, low, higher) then k else higher end;
    end loop;
  end loop;
  raise;
end
$$;

-- Ends with the first stub. Once the rows have reached max_bytes, the further rows lack their state and value.
create function rows_until_stub(p int, f int, low bytea, max_rows int, max_bytes bigint)
returns setof rows language plpgsql stable as $$
declare
  r rows;
begin
  while max_rows > 0 and r.ballot is distinct from 0 loop
    low := first_key(p, f, low);
    exit when low is null;
    for r in select * from row_or_stub(p, f, low, max_bytes > 0) loop
      return next r;
      max_rows := max_rows - 1;
      max_bytes := max_bytes - octet_length(r.state) - coalesce(octet_length(r.value), 0);
    end loop;
    low := low || '\x00'::bytea;
  end loop;
end
$$;

-- Upserts the row n, after it has deleted a stored row with n.damaged_xmin. Returns null if it has stored n.
-- Otherwise it returns the ballot, step and digest of the row that stays, or zeros if that row is unreadable.
create function store_row(n record) returns bigint[] language plpgsql as $$
begin
  -- After a lost page, the index may lead to the row of another key. That row moves out of the way.
  with d as (
    delete from rows where (partition, fill, key) = (n.partition, n.fill, n.key)
      and (xmin::text::bigint = n.damaged_xmin or (partition, fill, key) <> (n.partition, n.fill, n.key))
    returning *
  )
  insert into rows select * from d where (partition, fill, key) <> (n.partition, n.fill, n.key);

  -- An old page may have brought back a second row of the key. The newer row stays.
  delete from rows where ctid = any (array(
    select ctid from rows where (partition, fill, key) = (n.partition, n.fill, n.key)
      and case when (partition, fill, key) = (n.partition, n.fill, n.key) then true end
    group by ctid, ballot, step order by ballot desc, step desc offset 1));

  insert into rows
  values (n.partition, n.fill, n.ballot, n.step, n.version, n.digest, n.due_at, n.key, n.state, n.value)
  on conflict (partition, fill, key) do update set
    ballot = n.ballot, step = n.step, version = n.version, digest = n.digest, due_at = n.due_at, state = n.state,
    value = n.value
  where (n.ballot, n.step) > (rows.ballot, rows.step);
  return (select array[ballot, step, digest] from row_or_stub(n.partition, n.fill, n.key, false) where not found);
exception when data_corrupted then
  -- A readable or absent row must not stay, because it would hide a confirmed row of the log.
  if not exists (select from row_or_stub(n.partition, n.fill, n.key, true) where ballot = 0) then
    raise;
  end if;
  return array[0, 0, 0];
end
$$;
