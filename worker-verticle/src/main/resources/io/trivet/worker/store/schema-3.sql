-- Detects and confines damage; see "Damage" in docs/internals/storage.md.

create or replace function damaged(reason text) returns boolean language plpgsql as $$
begin
  raise data_corrupted using message = reason;
end
$$;

-- The record that the same connection has appended before. It is null if an older release has written this record.
alter table log add column if not exists previous bigint;

-- Repeats the table "partitions" on other pages. A trigger writes it, so that it stays right under an older release.
create table if not exists partition_copies (
  partition int primary key,
  content text not null
) with (fillfactor = 50, vacuum_truncate = off);

create or replace function content_of(p partitions) returns text language sql stable
  as $$ select row(p.partition, p.fill, p.promised, p.session, p.epoch, p.voters, p.next)::text $$;

create or replace function copy_partition() returns trigger language plpgsql as $$
begin
  if tg_op = 'DELETE' then
    delete from partition_copies where partition = old.partition;
  else
    insert into partition_copies values (new.partition, content_of(new))
    on conflict (partition) do update set content = excluded.content;
  end if;
  return null;
end
$$;

create or replace trigger copy after insert or update or delete on partitions
  for each row execute function copy_partition();

-- Otherwise the setting session_replication_role could turn the trigger off.
alter table partitions enable always trigger copy;

insert into partition_copies select p.partition, content_of(p) from partitions p on conflict do nothing;

-- The remaining functions are slow. A worker calls them only after it has met damage.

-- The worker then builds a new index; see ListIndex.java.
create or replace function discard_list_index(index_name text) returns boolean language plpgsql as $$
begin
  execute format('alter index if exists %I rename to rows_by_key_unused', index_name);
  return true;
end
$$;

-- Raises the error again, unless it is about the table "rows" or its TOAST table. Every translation names the relation.
create or replace function require_row_damage(error text) returns boolean language sql as $$
  select case
    when error ~ format('(%s|%s|%s)\M', pg_relation_filepath(c.oid), pg_relation_filepath(t.oid), t.relname) then true
    else damaged(error) end
  from pg_class c join pg_class t on t.oid = c.reltoastrelid where c.oid = 'rows'::regclass
$$;

-- Returns a stub with the stamp zero in place of an unreadable row. The stub keeps the digest if that is readable.
-- The column "version" carries the xmin of the row, or zero if that is unreadable.
create or replace function row_or_stub(p int, f int, k bytea, whole boolean)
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

create or replace function has_row_between(p int, f int, low bytea, below bytea)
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
create or replace function first_key(p int, f int, low bytea) returns bytea language plpgsql stable as $$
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
create or replace function rows_until_stub(p int, f int, low bytea, max_rows int, max_bytes bigint)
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
create or replace function store_row(n record) returns bigint[] language plpgsql as $$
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

-- A state with a history is large, and each write replaces it. Compressing it costs more than it saves.
alter table rows alter column state set storage external;
