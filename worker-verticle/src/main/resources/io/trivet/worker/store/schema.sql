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

-- Compressing values costs more than it saves. The state is read with every row, so it stays inline.
alter table rows alter column value set storage external, alter column state set storage main;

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
-- appends at most one record, which is numbered with the lane's commit count.
create table log (
  lane int not null,
  record bigint not null,
  content bytea not null,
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
create function passed_over(partitions int[], fills int[], keys bytea[], ballots bigint[], steps bigint[])
returns bigint[] language sql stable as $$
  select array_agg(v.value order by i.at, v.place)
  from unnest($1::int[], $2::int[], $3::bytea[], $4::bigint[], $5::bigint[]) with ordinality
      as i(partition, fill, key, ballot, step, at)
    join rows o using (partition, fill, key),
    unnest(array[i.at, o.ballot, o.step, o.digest]) with ordinality as v(value, place)
  where (o.ballot, o.step) >= (i.ballot, i.step)
$$;

create function readable(bytes bytea) returns text language plpgsql immutable strict parallel safe as $$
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
