-- The newest rows of frequently written keys, until they are moved into the table "rows"; see RowLog.java. Each commit
-- appends at most one record, which is numbered with the lane's commit count.
create table log (
  lane int not null,
  record bigint not null,
  content bytea not null,
  primary key (lane, record)
) with (toast_tuple_target = 8160, vacuum_truncate = off, toast.vacuum_truncate = off);

alter table log alter column content set storage external, alter column content set statistics 0;

comment on table log is 'The newest writes of this Trivet worker. Never edit it: confirmed writes would be lost.';
