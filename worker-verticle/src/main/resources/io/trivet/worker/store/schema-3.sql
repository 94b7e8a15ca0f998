-- The disk space check uses a temporary table instead.
drop table room;

-- Truncation by vacuum blocks other statements, so disable it for the TOAST table too. A long vacuum may hold the lock
-- that this needs. In that case skip the change, so that the worker can still start.
do $$
begin
  alter table rows set (toast.vacuum_truncate = off);
exception
  when lock_not_available then null;
end
$$;
