package io.trivet.worker.store;

import io.trivet.worker.store.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Creates and upgrades the tables with the scripts {@code schema-N.sql}. The caller must hold the ownership lock. */
final class SchemaMigrations {
    private static final int VERSION = 5;

    private SchemaMigrations() {}

    static Future<Void> migrate(PgConnection connection) {
        return version(connection)
                .compose(version -> version > VERSION ? tooNew(version) : upgrade(connection, version))
                .recover(StoreException::failedFuture);
    }

    private static Future<Integer> version(PgConnection connection) {
        return connection
                .query("select to_regclass('node') is not null as there")
                .execute()
                .map(found -> found.iterator().next().getBoolean("there"))
                .compose(exists -> exists
                        ? connection
                                .query("select schema_version from node")
                                .execute()
                                .map(found -> found.iterator().next().getInteger(0))
                        : Future.succeededFuture(0));
    }

    private static Future<Void> tooNew(int version) {
        return Future.failedFuture(new StoreException(
                Kind.UNSUPPORTED,
                "the database belongs to a later release of Trivet (schema version " + version + ", supported up to "
                        + VERSION + "). No data was changed. Use the later release."));
    }

    private static Future<Void> upgrade(PgConnection connection, int from) {
        if (from == VERSION) {
            return Future.succeededFuture();
        }
        int to = from + 1;
        // Statements in one query string form one transaction, so each migration is atomic.
        return connection
                .query(script(to) + "; update node set schema_version = " + to)
                .execute()
                .compose(done -> upgrade(connection, to));
    }

    private static String script(int version) {
        String name = "schema-" + version + ".sql";
        try (InputStream script = SchemaMigrations.class.getResourceAsStream(name)) {
            if (script == null) {
                throw new IllegalStateException("missing resource " + name);
            }
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
