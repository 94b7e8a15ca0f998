package io.trivet.worker.store.connection;

import io.vertx.core.Future;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.PreparedStatement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Opens connections with fixed session settings, so that server and role defaults cannot change our statements. */
public final class PostgresConnections {
    private static final long CLOSE_TIMEOUT_MILLIS = 1_000;

    public static final Map<String, String> SESSION_SETTINGS = Map.ofEntries(
            // POSTGRES_SCHEMA replaces this default.
            Map.entry("search_path", StoreSettings.Database.DEFAULT.schema()),
            Map.entry("client_min_messages", "error"),
            // Fencing relies on row locks, not on snapshots.
            Map.entry("default_transaction_isolation", "read committed"),
            Map.entry("default_transaction_read_only", "off"),
            Map.entry("statement_timeout", "0"),
            Map.entry("lock_timeout", "3s"),
            Map.entry("idle_in_transaction_session_timeout", "0"),
            // Plan each statement once and always use the index, regardless of table statistics.
            Map.entry("plan_cache_mode", "force_generic_plan"),
            Map.entry("enable_seqscan", "off"),
            // A bitmap scan loses the order of the keys, so each page would read the rest of its partition.
            Map.entry("enable_bitmapscan", "off"),
            Map.entry("enable_hashjoin", "off"),
            Map.entry("enable_mergejoin", "off"),
            Map.entry("jit", "off"));

    /** Runs after connecting, because older PostgreSQL versions reject unknown settings in a connection request. */
    private static final String NO_TIMEOUTS = """
            select set_config(name, '0', false) from pg_settings
            where name in ('idle_session_timeout', 'transaction_timeout')""";

    private PostgresConnections() {}

    /**
     * @param label starts the session's {@code application_name}, by which {@link OldSessionTerminator} finds it
     * @param pipelined the maximum number of statements in flight
     */
    public static Future<PgConnection> open(StoreContext context, String label, int pipelined) {
        PgConnectOptions server = context.server().get();
        Map<String, String> session = new HashMap<>(server.getProperties());
        session.putAll(SESSION_SETTINGS);
        String schema = context.settings().database().schema();
        session.put("search_path", schema);
        session.put("application_name", label + OldSessionTerminator.BEFORE_SCHEMA + schema);
        PgConnectOptions options = new PgConnectOptions(server)
                .setProperties(session)
                .setCachePreparedStatements(false)
                // One extra slot, so that closing does not wait for responses that may never arrive.
                .setPipeliningLimit(pipelined + 1);
        PostgresLoginAttempt attempt = new PostgresLoginAttempt(options);
        Future<PgConnection> opening = attempt.connect(context.vertx())
                .recover(PoolerCheck::explainRefusal)
                .compose(PostgresConnections::prepareSession);
        long limit = context.settings().connectTimeoutMillis();
        return opening.timeout(limit, TimeUnit.MILLISECONDS)
                // Close a connection that opens after the timeout.
                .onFailure(cause -> opening.onSuccess(PostgresConnections::close))
                .map(PostgresConnections::ignoreIdleErrors)
                .recover(cause ->
                        Future.failedFuture(StoreException.unreachable(server, cause, attempt.explain(cause))));
    }

    private static Future<PgConnection> prepareSession(PgConnection connection) {
        return PoolerCheck.requireDirect(connection)
                .compose(direct -> connection.query(NO_TIMEOUTS).execute())
                .map(connection)
                .onFailure(cause -> close(connection));
    }

    /** An error outside a statement closes the connection, and the close handler reports that. */
    private static PgConnection ignoreIdleErrors(PgConnection connection) {
        connection.exceptionHandler(cause -> {});
        return connection;
    }

    public static Future<Map<String, PreparedStatement>> prepare(PgConnection connection, List<String> statements) {
        Map<String, PreparedStatement> prepared = new HashMap<>();
        Future<Void> all = Future.succeededFuture();
        for (String sql : statements) {
            all = all.compose(done -> connection.prepare(sql)).map(statement -> {
                prepared.put(sql, statement);
                return null;
            });
        }
        return all.map(done -> Map.copyOf(prepared));
    }

    /** Waits only briefly and never fails. A hung server processes the close request when it resumes. */
    public static Future<Void> close(PgConnection connection) {
        return connection
                .close()
                .timeout(CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .otherwiseEmpty();
    }
}
