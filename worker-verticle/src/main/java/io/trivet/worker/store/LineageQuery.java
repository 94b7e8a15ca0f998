package io.trivet.worker.store;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.worker.store.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;

/** How far a database has lived, in one statement. */
final class LineageQuery {
    /** The timeline is that of the log as it is written now; the one in the control file may be an older one's. */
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
                .recover(cause -> Future.failedFuture(Failures.from(cause)));
    }

    static DatabaseLineage read(Row found) {
        return new DatabaseLineage(
                found.getUUID("identity"),
                found.getLong("incarnation"),
                found.getLong("nonce"),
                found.getLong("timeline"),
                found.getLong("beat"));
    }

    /** Fails unless this is still the database that this process was started over. */
    static Future<DatabaseLineage> requireSameDatabase(PgConnection connection, DatabaseLineage known) {
        return read(connection).compose(found -> compare(known, found));
    }

    private static Future<DatabaseLineage> compare(DatabaseLineage known, DatabaseLineage found) {
        if (!found.identity().equals(known.identity())) {
            return notOurs("its database was replaced by that of another worker");
        }
        return DatabaseLineage.checkOnReconnect(known, found)
                .map(LineageQuery::notOurs)
                .orElseGet(() -> Future.succeededFuture(found));
    }

    private static Future<DatabaseLineage> notOurs(String why) {
        return Future.failedFuture(new StoreException(Kind.NOT_OURS, why));
    }
}
