package io.trivet.worker.store;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.RestoredDatabaseCheck;
import io.trivet.worker.store.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;

/** Reads the {@link DatabaseLineage} of the worker's own database. */
final class LineageQuery {
    /** Takes the timeline from the current WAL file, because the control file can lag behind after a failover. */
    static final String SQL = """
            select identity, incarnation, nonce,
              ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::bigint as timeline,
              (select coalesce(sum(beat), 0)::bigint from fences) as beat
            from node""";

    private LineageQuery() {}

    static Future<DatabaseLineage> read(PgConnection connection) {
        return connection
                .query(SQL)
                .execute()
                .map(found -> read(found.iterator().next()))
                .recover(StoreException::failedFuture);
    }

    static DatabaseLineage read(Row found) {
        return new DatabaseLineage(
                found.getUUID("identity"),
                found.getLong("incarnation"),
                found.getLong("nonce"),
                found.getLong("timeline"),
                found.getLong("beat"));
    }

    /** Fails if the database was replaced, restored or taken over since this process started. */
    static Future<DatabaseLineage> requireSameDatabase(PgConnection connection, DatabaseLineage known) {
        return read(connection).compose(found -> compare(known, found));
    }

    private static Future<DatabaseLineage> compare(DatabaseLineage known, DatabaseLineage found) {
        if (!found.identity().equals(known.identity())) {
            return notOurs("the database was replaced with another worker's database");
        }
        return RestoredDatabaseCheck.checkOnReconnect(known, found)
                .map(LineageQuery::notOurs)
                .orElseGet(() -> Future.succeededFuture(found));
    }

    private static Future<DatabaseLineage> notOurs(String reason) {
        return Future.failedFuture(new StoreException(Kind.NOT_OURS, reason));
    }
}
