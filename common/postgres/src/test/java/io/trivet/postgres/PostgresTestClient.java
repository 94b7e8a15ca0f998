package io.trivet.postgres;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import java.util.concurrent.TimeUnit;

/** A database connection for tests. */
final class PostgresTestClient implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final PgConnection connection;

    PostgresTestClient(PostgresAccess access) {
        PgConnectOptions options = new PgConnectOptions()
                .setHost(access.host())
                .setPort(access.port())
                .setDatabase(access.database())
                .setUser(access.user())
                .setPassword(access.password());
        connection = result(PgConnection.connect(vertx, options));
    }

    /** Returns the first column of the first row. */
    Future<String> query(String sql) {
        return connection
                .query(sql)
                .execute()
                .map(rows -> rows.size() == 0 ? "" : rows.iterator().next().getValue(0) + "");
    }

    String get(String sql) {
        return result(query(sql));
    }

    static <T> T result(Future<T> future) {
        return future.timeout(30, TimeUnit.SECONDS).await();
    }

    /** Runs one query on a new connection. */
    static String get(PostgresServer server, String sql) {
        try (PostgresTestClient client = new PostgresTestClient(server.access())) {
            return client.get(sql);
        }
    }

    @Override
    public void close() {
        result(vertx.close());
    }
}
