package io.trivet.worker.store;

import io.trivet.worker.store.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Creates the tables of {@code schema.sql} in an empty database, and rejects a database with any other schema. */
final class DatabaseSchema {
    /** The versions of releases start at 100. Lower versions belong to development builds. */
    private static final int VERSION = 100;

    private DatabaseSchema() {}

    /** The caller must hold the ownership lock. */
    static Future<Void> createOrCheck(PgConnection connection) {
        return connection
                .query("select to_regclass('node') is not null")
                .execute()
                .map(found -> found.iterator().next().getBoolean(0))
                .compose(exists -> exists ? check(connection) : create(connection));
    }

    /** Statements in one query string form one transaction, so a crash cannot leave half of the tables. */
    private static Future<Void> create(PgConnection connection) {
        return connection
                .query(script() + "insert into node (schema_version) values (" + VERSION + ")")
                .execute()
                .mapEmpty();
    }

    private static Future<Void> check(PgConnection connection) {
        return connection
                .query("select schema_version from node")
                .execute()
                .map(found -> found.iterator().next().getInteger(0))
                .compose(version -> version == VERSION
                        ? Future.succeededFuture()
                        : Future.failedFuture(new StoreException(Kind.UNSUPPORTED, explainRejection(version))));
    }

    private static String explainRejection(int version) {
        if (version > VERSION) {
            return "the database belongs to a later release of Trivet (schema version " + version + ", supported up to "
                    + VERSION + "). Nothing was changed. Use the later release.";
        }
        return """
                the database belongs to a development build of Trivet (schema version %d), and this version cannot \
                use it. Nothing was changed. Create a new cluster, without the old keys:
                  Local cluster: delete its data directory, or choose another directory with --data.
                  Docker Compose: run 'docker compose down -v', which deletes the data.
                  Your own PostgreSQL: stop all nodes, and give every worker an empty database.""".formatted(version);
    }

    private static String script() {
        try (InputStream script = DatabaseSchema.class.getResourceAsStream("schema.sql")) {
            return new String(Objects.requireNonNull(script, "schema.sql").readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
