package io.trivet.worker.store;

import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Tuple;

/**
 * The lock that says whose database this is. It is a session's: it goes when that session goes. Whoever finds it taken
 * when he starts ends whoever has it, because he was started later.
 */
final class Anchor {
    /** "TRVT" */
    private static final int LOCK_ID = 0x5452_5654;

    private static final String TRY_LOCK = "select pg_try_advisory_lock($1)";

    private static final String TERMINATE_LOCK_HOLDER = """
            select pid, pg_terminate_backend(pid, $2) as ended
            from pg_locks join pg_database d on d.oid = database
            where d.datname = current_database() and locktype = 'advisory' and classid = 0 and objid::bigint = $1
              and granted and pid <> pg_backend_pid()""";

    private static final long LOCK_HOLDER_WAIT_MILLIS = 2_000;

    private Anchor() {}

    /** Whether it is ours now. */
    static Future<Boolean> tryLock(PgConnection connection) {
        return connection
                .preparedQuery(TRY_LOCK)
                .execute(Tuple.of((long) LOCK_ID))
                .map(found -> found.iterator().next().getBoolean(0));
    }

    /** Takes it from whoever has it. */
    static Future<Void> seizeLock(PgConnection connection) {
        return tryLock(connection)
                .compose(locked -> locked
                        ? Future.succeededFuture(true)
                        : connection
                                .preparedQuery(TERMINATE_LOCK_HOLDER)
                                .execute(Tuple.of((long) LOCK_ID, LOCK_HOLDER_WAIT_MILLIS))
                                .compose(ended -> tryLock(connection)))
                .recover(cause -> Future.failedFuture(Failures.from(cause)))
                .compose(locked -> locked
                        ? Future.succeededFuture()
                        : Future.failedFuture(new StoreException(
                                StoreException.Kind.UNAVAILABLE,
                                "another process uses this database, and its session does not end")));
    }
}
