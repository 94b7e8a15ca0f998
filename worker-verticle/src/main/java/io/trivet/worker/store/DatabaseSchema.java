package io.trivet.worker.store;

import io.trivet.worker.store.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.PgException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Creates the tables of {@code schema.sql} in an empty schema, and rejects the tables of any other version. */
final class DatabaseSchema {
    /** The versions of releases start at 102. Lower versions belong to development builds. */
    private static final int VERSION = 102;

    /** PostgreSQL's codes for a missing privilege, and for a schema that exists although the user cannot see it. */
    private static final List<String> NOT_PERMITTED = List.of("42501", "42P06");

    private DatabaseSchema() {}

    /** Asks first, because even {@code create schema if not exists} needs the right to create schemas. */
    static Future<Void> createSchemaIfMissing(PgConnection connection, String schema) {
        return isTrue(connection, "select current_schema() is not null")
                .compose(exists -> exists
                        ? Future.succeededFuture()
                        : create(connection, schema, "create schema \"" + schema + "\""));
    }

    /** The caller must hold the ownership lock. */
    static Future<Void> createOrCheck(PgConnection connection, String schema) {
        String firstRow = "insert into node (schema_version, timeline) values (%d, %s)"
                .formatted(VERSION, FailoverCheck.TIMELINE);
        return hasTables(connection)
                .compose(exists -> exists ? check(connection) : create(connection, schema, script() + firstRow));
    }

    static Future<Boolean> hasTables(PgConnection connection) {
        return isTrue(connection, "select to_regclass('node') is not null");
    }

    private static Future<Boolean> isTrue(PgConnection connection, String query) {
        return connection
                .query(query)
                .execute()
                .map(found -> found.iterator().next().getBoolean(0));
    }

    /** Statements in one query string form one transaction, so a crash cannot leave half of the tables. */
    private static Future<Void> create(PgConnection connection, String schema, String statements) {
        return connection
                .query(statements)
                .execute()
                .recover(cause -> Future.failedFuture(explainRights(cause, schema)))
                .mapEmpty();
    }

    private static Throwable explainRights(Throwable cause, String schema) {
        if (cause instanceof PgException error && NOT_PERMITTED.contains(error.getSqlState())) {
            return new StoreException(
                    Kind.STATEMENT_FAILED,
                    "the PostgreSQL user may not create the tables in the schema '" + schema + "' ("
                            + error.getErrorMessage() + "). Create that schema with POSTGRES_USER as its owner,"
                            + " or choose another POSTGRES_SCHEMA");
        }
        return cause;
    }

    static Future<Void> check(PgConnection connection) {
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
