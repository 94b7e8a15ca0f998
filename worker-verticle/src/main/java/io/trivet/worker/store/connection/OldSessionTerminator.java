package io.trivet.worker.store.connection;

import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Tuple;

/**
 * Finds and terminates the PostgreSQL sessions that an earlier process or connection has left behind.
 *
 * <p>Safety does not depend on this, because the {@code Fence} blocks those sessions. But a session that hangs inside a
 * statement holds the fence's row lock, which prevents raising the fence.
 *
 * <p>Other workers may use other schemas of the same database. So the labels and the lock name the schema.
 */
public final class OldSessionTerminator {
    /** Starts the {@code application_name} of every session, so that a successor can find the session. */
    public static final String LABEL_PREFIX = "trivet ";

    public static final String LOCK_LABEL = LABEL_PREFIX + "anchor";

    /** Separates the label from the schema in an {@code application_name}. */
    static final String BEFORE_SCHEMA = " in ";

    private static final long SESSION_WAIT_MILLIS = 1_000;

    private static final String TERMINATE_SESSIONS = """
            select pid, pg_terminate_backend(pid, $2) as ended
            from pg_stat_activity
            where datname = current_database() and starts_with(application_name, $1) and pid <> pg_backend_pid()
              and split_part(application_name, $3, 2) = current_schema()""";

    /** "TRVT" in ASCII. */
    private static final int LOCK_ID = 0x5452_5654;

    private static final String SCHEMA_ID = "(select oid from pg_namespace where nspname = current_schema())";

    private static final String TRY_LOCK = "select pg_try_advisory_lock($1, " + SCHEMA_ID + "::int)";

    private static final String TERMINATE_LOCK_HOLDER = """
            select pid, pg_terminate_backend(pid, $2) as ended
            from pg_locks join pg_database d on d.oid = database
            where d.datname = current_database() and locktype = 'advisory' and classid::int = $1 and objid = %s
              and granted and pid <> pg_backend_pid()""".formatted(SCHEMA_ID);

    private static final long LOCK_HOLDER_WAIT_MILLIS = 2_000;

    private OldSessionTerminator() {}

    /** Tries to take the advisory lock that marks the worker that owns the schema. The lock ends with its session. */
    public static Future<Boolean> tryLock(PgConnection connection) {
        return connection
                .preparedQuery(TRY_LOCK)
                .execute(Tuple.of(LOCK_ID))
                .map(found -> found.iterator().next().getBoolean(0));
    }

    /** Takes the ownership lock, and terminates its holder if necessary. The process that started later wins. */
    public static Future<Void> seizeLock(PgConnection connection) {
        return tryLock(connection)
                .compose(locked -> locked
                        ? Future.succeededFuture(true)
                        : connection
                                .preparedQuery(TERMINATE_LOCK_HOLDER)
                                .execute(Tuple.of(LOCK_ID, LOCK_HOLDER_WAIT_MILLIS))
                                .compose(ended -> tryLock(connection)))
                .recover(StoreException::failedFuture)
                .compose(locked -> locked
                        ? Future.succeededFuture()
                        : Future.failedFuture(new StoreException(
                                StoreException.Kind.UNAVAILABLE,
                                "another process uses this database, and its session could not be terminated")));
    }

    /** Terminates all other sessions whose label has this prefix. Waits briefly for each, and ignores survivors. */
    public static Future<Void> terminateSessions(PgConnection connection, String labelPrefix) {
        return connection
                .preparedQuery(TERMINATE_SESSIONS)
                .execute(Tuple.of(labelPrefix, SESSION_WAIT_MILLIS, BEFORE_SCHEMA))
                .recover(StoreException::failedFuture)
                .mapEmpty();
    }

    public static String commitLabel(int lane) {
        return lanePrefix(lane) + "commits";
    }

    public static String readLabel(int lane) {
        return lanePrefix(lane) + "reads";
    }

    public static String listLabel(int lane) {
        return lanePrefix(lane) + "lists";
    }

    public static String scanLabel(int lane) {
        return lanePrefix(lane) + "scans";
    }

    public static String lanePrefix(int lane) {
        return LABEL_PREFIX + "lane " + lane + " ";
    }
}
