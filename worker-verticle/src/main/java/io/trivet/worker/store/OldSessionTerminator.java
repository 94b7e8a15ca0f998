package io.trivet.worker.store;

import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Tuple;

/**
 * Finds and terminates the PostgreSQL sessions that an earlier process or connection has left behind.
 *
 * <p>Safety does not depend on this, because the {@link Fence} blocks those sessions. But a session that hangs inside a
 * statement holds the fence's row lock, which prevents raising the fence.
 */
final class OldSessionTerminator {
    /** Starts the {@code application_name} of every session, so that a successor can find the session. */
    static final String LABEL_PREFIX = "trivet ";

    static final String LOCK_LABEL = LABEL_PREFIX + "anchor";

    private static final long SESSION_WAIT_MILLIS = 1_000;

    private static final String TERMINATE_SESSIONS = """
            select pid, pg_terminate_backend(pid, $2) as ended
            from pg_stat_activity
            where datname = current_database() and starts_with(application_name, $1) and pid <> pg_backend_pid()""";

    /** "TRVT" in ASCII. */
    private static final int LOCK_ID = 0x5452_5654;

    private static final String TRY_LOCK = "select pg_try_advisory_lock($1)";

    private static final String TERMINATE_LOCK_HOLDER = """
            select pid, pg_terminate_backend(pid, $2) as ended
            from pg_locks join pg_database d on d.oid = database
            where d.datname = current_database() and locktype = 'advisory' and classid = 0 and objid::bigint = $1
              and granted and pid <> pg_backend_pid()""";

    private static final long LOCK_HOLDER_WAIT_MILLIS = 2_000;

    private OldSessionTerminator() {}

    /** Tries to take the advisory lock that marks the database's owner. The lock ends with its session. */
    static Future<Boolean> tryLock(PgConnection connection) {
        return connection
                .preparedQuery(TRY_LOCK)
                .execute(Tuple.of((long) LOCK_ID))
                .map(found -> found.iterator().next().getBoolean(0));
    }

    /** Takes the ownership lock, and terminates its holder if necessary. The process that started later wins. */
    static Future<Void> seizeLock(PgConnection connection) {
        return tryLock(connection)
                .compose(locked -> locked
                        ? Future.succeededFuture(true)
                        : connection
                                .preparedQuery(TERMINATE_LOCK_HOLDER)
                                .execute(Tuple.of((long) LOCK_ID, LOCK_HOLDER_WAIT_MILLIS))
                                .compose(ended -> tryLock(connection)))
                .recover(StoreException::failedFuture)
                .compose(locked -> locked
                        ? Future.succeededFuture()
                        : Future.failedFuture(new StoreException(
                                StoreException.Kind.UNAVAILABLE,
                                "another process uses this database, and its session could not be terminated")));
    }

    /** Terminates all other sessions whose label has this prefix. Waits briefly for each, and ignores survivors. */
    static Future<Void> terminateSessions(PgConnection connection, String labelPrefix) {
        return connection
                .preparedQuery(TERMINATE_SESSIONS)
                .execute(Tuple.of(labelPrefix, SESSION_WAIT_MILLIS))
                .recover(StoreException::failedFuture)
                .mapEmpty();
    }

    static String commitLabel(int lane) {
        return lanePrefix(lane) + "commits";
    }

    static String readLabel(int lane) {
        return lanePrefix(lane) + "reads";
    }

    static String scanLabel(int lane) {
        return lanePrefix(lane) + "scans";
    }

    static String lanePrefix(int lane) {
        return LABEL_PREFIX + "lane " + lane + " ";
    }
}
