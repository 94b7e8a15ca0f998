-- One row: the database's identity, its number of starts (incarnation), and the newest saved cluster map.
create table node (
  only_one boolean primary key default true check (only_one),
  schema_version int not null,
  identity uuid not null default gen_random_uuid(),
  incarnation bigint not null default 0,
  nonce bigint not null default 0,
  map_version bigint not null default 0,
  map bytea
) with (fillfactor = 50, vacuum_truncate = off);

insert into node (schema_version) values (1);

-- The newest lineage seen of each other worker, used to detect restored or copied databases. beat is a commit count.
create table lives (
  identity uuid primary key,
  incarnation bigint not null,
  nonce bigint not null,
  timeline bigint not null,
  beat bigint not null
) with (fillfactor = 50, vacuum_truncate = off);

-- The fence number and commit count (beat) of each lane; see Fence.java. Every write statement updates its lane's row,
-- so pages need room for many row versions.
create table fences (
  lane int primary key,
  fence bigint not null,
  beat bigint not null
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

-- One row for each key; a null value is a tombstone. There is no second index and indexed columns never change, so an
-- update touches no index while its page has room.
create table rows (
  partition int not null,
  fill int not null,
  key bytea not null,
  bucket smallint not null,
  ballot bigint not null,
  step bigint not null,
  etag_ballot bigint not null,
  etag_step bigint not null,
  version bigint not null,
  value bytea,
  content_type bytea,
  expires_at bigint,
  written_at bigint not null,
  clock bigint not null,
  other_clocks text,
  recent bytea not null,
  digest bigint not null,
  primary key (partition, fill, key)
) with (fillfactor = 85, vacuum_truncate = off, autovacuum_vacuum_scale_factor = 0.1);

-- Compressing values costs more than it saves. Recent operations are read with every row, so they stay inline.
alter table rows alter column value set storage external;
alter table rows alter column recent set storage main;

-- No query plan depends on statistics for these columns, and collecting them costs about a CPU second each time.
alter table rows
  alter column bucket set statistics 0,
  alter column ballot set statistics 0,
  alter column step set statistics 0,
  alter column etag_ballot set statistics 0,
  alter column etag_step set statistics 0,
  alter column version set statistics 0,
  alter column value set statistics 0,
  alter column content_type set statistics 0,
  alter column expires_at set statistics 0,
  alter column written_at set statistics 0,
  alter column clock set statistics 0,
  alter column other_clocks set statistics 0,
  alter column recent set statistics 0,
  alter column digest set statistics 0;

-- Unused; schema-3.sql drops this table.
create table room (filler text) with (vacuum_truncate = off);
alter table room alter column filler set storage plain;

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
  readable(r.content_type) as content_type,
  r.version,
  stamp(r.ballot, r.step) as stamp,
  stamp(r.etag_ballot, r.etag_step) as etag,
  moment(r.written_at) as written_at,
  moment(r.expires_at) as expires_at,
  r.key as key_bytes,
  r.value as value_bytes
from rows r left join partitions p using (partition)
where r.fill = coalesce(p.fill, 0) and r.key <> ''::bytea;

comment on view entries is 'All keys that this Trivet worker stores. The value is null if it is not text.';
comment on table rows is 'The data of this Trivet worker. Never edit it: other replicas would not see the change.';
