package io.trivet.worker.store;

import io.trivet.core.upgrade.Release;
import io.trivet.worker.store.connection.PromotedDatabaseCheck;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Creates and extends a worker's tables, if this release fits the cluster version that they have stored. */
final class DatabaseSchema {
    /**
     * A further script may add tables, functions, triggers, and columns with defaults. The previous release must still
     * work on the result, because an operator can go back to it. The {@link DatabaseEraser} can make it run twice.
     */
    static final List<String> SCRIPTS = List.of(script("schema.sql"));

    private static final String FIRST_ROW =
            "insert into node (timeline) values (" + PromotedDatabaseCheck.TIMELINE + ");";
    private static final String UNDEFINED_COLUMN = "42703";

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

    /** Changes nothing, and returns the number of scripts that have run. */
    static Future<Integer> checkUnlessEmpty(PgConnection connection) {
        return hasTables(connection).compose(exists -> exists ? check(connection) : Future.succeededFuture(0));
    }

    /** The caller must hold the ownership lock. */
    static Future<Void> checkAndMigrate(PgConnection connection, String schema) {
        return checkUnlessEmpty(connection)
                .compose(version -> version < SCRIPTS.size()
                        ? create(connection, schema, migrationFrom(version))
                        : Future.succeededFuture());
    }

    private static String migrationFrom(int version) {
        return String.join("\n", SCRIPTS.subList(version, SCRIPTS.size()))
                + (version == 0 ? FIRST_ROW : "")
                + "update node set schema_version = " + SCRIPTS.size();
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
                            + " or choose another POSTGRES_SCHEMA",
                    error);
        }
        return cause;
    }

    /** Returns the number of scripts that have run. A later release may have added its own. */
    static Future<Integer> check(PgConnection connection) {
        return connection
                .query("select schema_version, cluster_version, release from node")
                .execute()
                .recover(cause -> Future.failedFuture(explainForeignTable(cause)))
                .map(DatabaseSchema::nodeRow)
                .map(node -> {
                    int clusterVersion = node.getInteger("cluster_version");
                    String release = node.getString("release");
                    // Trivet 1 has other tables, even in a database that has never stored a cluster version.
                    if (!Release.OWN.fits(clusterVersion) || Release.isTrivet1(release)) {
                        throw new StoreException(
                                Kind.OTHER_RELEASE, Release.OWN.explainMisfit("this node", clusterVersion, release));
                    }
                    return node.getInteger("schema_version");
                });
    }

    /** Without its identity, a database with old rows and promises must not pass for a new one. */
    static Row nodeRow(RowSet<Row> found) {
        if (found.size() != 1) {
            throw StoreException.damaged("its table 'node' has " + found.size() + " rows instead of one");
        }
        return found.iterator().next();
    }

    private static Throwable explainForeignTable(Throwable cause) {
        if (cause instanceof PgException error && UNDEFINED_COLUMN.equals(error.getSqlState())) {
            return new StoreException(
                    Kind.UNSUPPORTED,
                    "the database has a table 'node' that no release of Trivet has created. Nothing was changed."
                            + " Give this worker an empty database, or choose another POSTGRES_SCHEMA");
        }
        return cause;
    }

    private static String script(String name) {
        try (InputStream script = DatabaseSchema.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(script, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
