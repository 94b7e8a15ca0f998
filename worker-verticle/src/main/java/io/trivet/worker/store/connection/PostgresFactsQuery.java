package io.trivet.worker.store.connection;

import io.trivet.transport.message.NodeFacts.OpenTransaction;
import io.trivet.transport.message.NodeFacts.Postgres;
import io.trivet.transport.message.NodeFacts.Settings;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import java.util.Optional;

/** Describes a PostgreSQL server for {@code trivet doctor}. It needs no privileges, and takes no lock on a table. */
public final class PostgresFactsQuery {
    /**
     * Servers from one disk image have the same system identifier, so the id includes the start time in microseconds.
     * {@code synchronous_commit} is read as a new session would get it, because this session has pinned its value.
     *
     * <p>A transaction in another database keeps dead rows in this database only if it has written.
     */
    private static final String SQL = """
            select (select system_identifier from pg_control_system())
                || '/' || extract(epoch from pg_postmaster_start_time()) as server_id,
              split_part(current_setting('server_version'), ' ', 1) as release,
              current_setting('server_version_num')::int as version,
              current_setting('fsync') as fsync,
              current_setting('full_page_writes') as full_page_writes,
              (select reset_val from pg_settings where name = 'synchronous_commit') as synchronous_commit,
              current_setting('zero_damaged_pages') as zero_damaged_pages,
              current_setting('data_checksums')::bool as checksums,
              current_setting('autovacuum')::bool and current_setting('track_counts')::bool as autovacuum,
              <usable> as max_connections,
              (select sum(numbackends)::int from pg_stat_database) as connections,
              (select coalesce(checksum_failures, 0) from pg_stat_database
                where datname = current_database()) as checksum_failures,
              oldest.*
            from (select) one left join (
              select holder, greatest(extract(epoch from now() - since), 0)::bigint as seconds,
                greatest(later_writes, 0) as later_writes
              from (
                select format('a transaction of session %s (user %s, program "%s")', pid, usename, application_name)
                    as holder,
                  xact_start as since,
                  greatest(age(backend_xid),
                    case when datname is null or datname = current_database() then age(backend_xmin) end)
                    as later_writes
                from pg_stat_activity
                where usename is not null and not starts_with(application_name, '<label>')
                union all
                select format('the prepared transaction "%s"', gid), prepared, age(transaction) from pg_prepared_xacts
                union all
                select format('the replication slot "%s"', slot_name), null, age(xmin) from pg_replication_slots
              ) holders
              where later_writes is not null
              order by holders.later_writes desc, since
              limit 1
            ) oldest on true""".replace("<label>", OldSessionTerminator.LABEL_PREFIX)
            .replace("<usable>", PostgresServerCheck.USABLE_CONNECTIONS);

    private PostgresFactsQuery() {}

    public static Future<Postgres> read(PgConnection connection, StoreSettings.Database database) {
        return connection
                .query(SQL)
                .execute()
                .map(found -> read(found.iterator().next(), database));
    }

    private static Postgres read(Row row, StoreSettings.Database database) {
        return new Postgres(
                row.getString("server_id"),
                row.getString("release"),
                PostgresServerCheck.isTested(row),
                new Settings(
                        PostgresServerCheck.unsafeSettings(row, database),
                        row.getBoolean("checksums"),
                        row.getBoolean("autovacuum"),
                        row.getInteger("max_connections")),
                row.getInteger("connections"),
                row.getLong("checksum_failures"),
                Optional.ofNullable(row.getString("holder"))
                        .map(holder ->
                                new OpenTransaction(holder, row.getLong("seconds"), row.getLong("later_writes"))));
    }
}
