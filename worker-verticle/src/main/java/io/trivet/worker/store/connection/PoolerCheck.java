package io.trivet.worker.store.connection;

import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Row;

/**
 * Rejects a connection that goes through a pooler. A pooler drops the session's settings, hands its locks to other
 * clients, and may run its statements on several sessions.
 */
final class PoolerCheck {
    /** PostgreSQL has no such message. */
    private static final String PGBOUNCER_REFUSAL = "unsupported startup parameter";

    /** Changes nothing, because a pooler would pass a changed session on to other clients. */
    private static final String DESCRIBE_SESSION =
            "select pg_backend_pid() as pid, source from pg_settings where name = 'lock_timeout'";

    private PoolerCheck() {}

    /** Replaces PgBouncer's refusal, which would lead an operator to ignore one parameter after another. */
    static <T> Future<T> explainRefusal(Throwable cause) {
        if (cause instanceof PgException error
                && String.valueOf(error.getErrorMessage()).contains(PGBOUNCER_REFUSAL)) {
            return reject("the connection pooler PgBouncer", "it reports \"" + error.getErrorMessage() + "\"");
        }
        return Future.failedFuture(cause);
    }

    static Future<Void> requireDirect(PgConnection connection) {
        return connection.query(DESCRIBE_SESSION).execute().compose(found -> {
            Row session = found.iterator().next();
            String pooler = "a connection pooler such as PgBouncer";
            // A pooler invents the process id of the login, because it must receive the requests to cancel a query.
            if (session.getInteger("pid") != connection.processId()) {
                return reject(pooler, "the login and the session have different process ids");
            }
            return session.getString("source").equals("client")
                    ? Future.succeededFuture()
                    : reject(pooler, "the settings of the login have not reached PostgreSQL");
        });
    }

    private static <T> Future<T> reject(String pooler, String evidence) {
        return Future.failedFuture(new StoreException(
                StoreException.Kind.UNSUPPORTED,
                "this address belongs to " + pooler + " (" + evidence + "). A worker needs its own sessions, so no"
                        + " pool mode is safe, and ignore_startup_parameters does not help."
                        + " Set POSTGRES_HOST and POSTGRES_PORT to PostgreSQL itself."));
    }
}
