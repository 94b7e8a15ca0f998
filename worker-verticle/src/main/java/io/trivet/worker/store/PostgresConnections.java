package io.trivet.worker.store;

import io.vertx.core.Future;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.PreparedStatement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Opens connections, all with the same session settings: no setting of a server or a role is to change what we do. */
final class PostgresConnections {
    private static final long CLOSE_TIMEOUT_MILLIS = 1_000;

    static final Map<String, String> SESSION_SETTINGS = Map.ofEntries(
            Map.entry("search_path", "public"),
            Map.entry("client_min_messages", "error"),
            // What statements wait for is decided by locks on rows, not by what a snapshot has seen.
            Map.entry("default_transaction_isolation", "read committed"),
            Map.entry("default_transaction_read_only", "off"),
            Map.entry("statement_timeout", "0"),
            Map.entry("lock_timeout", "3s"),
            Map.entry("idle_in_transaction_session_timeout", "0"),
            // Statements are always found by index, whatever is believed of the tables' sizes, and planned once.
            Map.entry("plan_cache_mode", "force_generic_plan"),
            Map.entry("enable_seqscan", "off"),
            Map.entry("enable_hashjoin", "off"),
            Map.entry("enable_mergejoin", "off"),
            Map.entry("jit", "off"));

    /** Not every release has them, and one that has not refuses a connection that names them. */
    private static final String NO_TIMEOUTS = """
            select set_config(name, '0', false) from pg_settings
            where name in ('idle_session_timeout', 'transaction_timeout')""";

    private PostgresConnections() {}

    /**
     * @param label names the session in {@code pg_stat_activity}, by which a successor finds it
     * @param pipelined how many statements may be under way
     */
    static Future<PgConnection> open(StoreContext context, String label, int pipelined) {
        Map<String, String> session = new HashMap<>(context.server().getProperties());
        session.putAll(SESSION_SETTINGS);
        session.put("application_name", label);
        PgConnectOptions options = new PgConnectOptions(context.server())
                .setProperties(session)
                .setCachePreparedStatements(false)
                // One more, so that a goodbye need not wait for answers that may never come.
                .setPipeliningLimit(pipelined + 1);
        Future<PgConnection> opening =
                PgConnection.connect(context.vertx(), options).compose(connection -> disableTimeouts(connection));
        long limit = context.settings().connectTimeoutMillis();
        return opening.timeout(limit, TimeUnit.MILLISECONDS)
                // What arrives too late is not wanted any more.
                .onFailure(cause -> opening.onSuccess(PostgresConnections::close))
                .map(PostgresConnections::ignoreIdleErrors)
                .recover(cause -> Future.failedFuture(Failures.unreachable(context.server(), cause)));
    }

    private static Future<PgConnection> disableTimeouts(PgConnection connection) {
        return connection.query(NO_TIMEOUTS).execute().map(connection).onFailure(cause -> close(connection));
    }

    /** Errors without a statement are told by the connection's end; nobody has to print them. */
    private static PgConnection ignoreIdleErrors(PgConnection connection) {
        connection.exceptionHandler(cause -> {});
        return connection;
    }

    static Future<Map<String, PreparedStatement>> prepare(PgConnection connection, List<String> statements) {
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

    /** Says goodbye, and waits for the answer a little: a server that hangs will find the goodbye when it wakes. */
    static Future<Void> close(PgConnection connection) {
        return connection
                .close()
                .timeout(CLOSE_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .otherwiseEmpty();
    }
}
