-- A long transaction keeps PostgreSQL from removing dead rows. These changes let statements skip such rows.

-- Each commit leaves a dead version of its lane's fence. With the era in the key, a lookup reads at most 1,024 versions.
-- The era changes rarely, so nearly all updates still touch no index. Fence.java has the same divisor.
alter table fences
  add column era bigint generated always as (beat / 1024) stored,
  drop constraint fences_pkey,
  add primary key (lane, era);

-- All records of a lane's log up to this record have been deleted; see LogTable.java.
create table checkpoints (
  lane int primary key,
  record bigint not null
) with (fillfactor = 50, vacuum_truncate = off);
