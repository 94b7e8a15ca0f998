package io.trivet.worker.store;

import io.trivet.worker.store.connection.OldSessionTerminator;
import io.trivet.worker.store.connection.PostgresConnections;
import io.trivet.worker.store.connection.PostgresServerCheck;
import io.trivet.worker.store.connection.PromotedDatabaseCheck;
import io.trivet.worker.store.connection.StoreContext;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Empties the database of a stopped worker. It holds the ownership lock until its event loop closes. A worker that
 * starts meanwhile ends that session, and then nothing is erased.
 */
public final class DatabaseEraser {
    private static final long TIMEOUT_SECONDS = 60;

    /**
     * One transaction. The promises may go only together with the identity that made them. The cluster map stays, so
     * that the worker cannot help to bootstrap a second cluster.
     *
     * <p>It needs no page of the old tables, which may be damaged. So the clock gives a fence above all earlier ones.
     */
    private static final String ERASE = """
            do $$
            declare
              kept node;
            begin
              begin
                select schema_version, cluster_version, release from node
                into kept.schema_version, kept.cluster_version, kept.release;
                select map_version, map || '' from node into kept.map_version, kept.map;
              exception when internal_error then null;
              end;
              truncate fences, node, lives, partitions, partition_copies, log, checkpoints, rows, written_keys,
                unsettled;
              drop sequence positions cascade;
              create sequence positions;
              alter table written_keys alter column position set default nextval('positions');
              insert into fences values (0, extract(epoch from now()) * 1000, 0);
              insert into node (schema_version, cluster_version, release, timeline, map_version, map)
              values (coalesce(kept.schema_version, 1), coalesce(kept.cluster_version, 0), coalesce(kept.release, ''),
                %s, coalesce(kept.map_version, 0), kept.map);
            end $$""".formatted(PromotedDatabaseCheck.TIMELINE);

    private final PgConnection connection;
    private final Optional<SavedMap> saved;

    private DatabaseEraser(PgConnection connection, Optional<SavedMap> saved) {
        this.connection = connection;
        this.saved = saved;
    }

    /** Changes nothing. Fails if a worker uses the database, or has never used it. */
    public static Future<DatabaseEraser> open(StoreContext context) {
        return PostgresConnections.open(context, OldSessionTerminator.LOCK_LABEL, 1)
                .compose(
                        connection -> lockAndRead(connection, context.settings().database())
                                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                                .onFailure(cause -> PostgresConnections.close(connection)))
                .recover(StoreException::failedFuture);
    }

    private static Future<DatabaseEraser> lockAndRead(PgConnection connection, StoreSettings.Database settings) {
        String empty = "the schema '" + settings.schema() + "' has no tables of a worker. If the settings are right,"
                + " start the worker, and the other workers will fill it";
        return PostgresServerCheck.requireSafe(connection, settings)
                .compose(checked -> DatabaseSchema.hasTables(connection))
                .compose(exists -> require(exists, empty))
                .compose(exists -> OldSessionTerminator.tryLock(connection))
                .compose(locked -> require(locked, "a running worker uses the database. Stop that worker first"))
                // The server may still be building an index for the stopped worker.
                .compose(locked -> OldSessionTerminator.terminateSessions(connection, ListIndex.LABEL))
                .compose(ended -> readUnlessDamaged(connection))
                .map(saved -> new DatabaseEraser(connection, saved));
    }

    private static Future<Optional<SavedMap>> readUnlessDamaged(PgConnection connection) {
        return DatabaseSchema.check(connection)
                .compose(checked -> SavedMap.read(connection))
                .map(Optional::of)
                .recover(cause -> StoreException.from(cause).kind() == Kind.DAMAGED
                        ? Future.succeededFuture(Optional.empty())
                        : Future.failedFuture(cause));
    }

    private static Future<Void> require(boolean condition, String problem) {
        return condition ? Future.succeededFuture() : Future.failedFuture(new StoreException(Kind.NOT_OURS, problem));
    }

    /** Empty if the table {@code node} is damaged. */
    public Optional<SavedMap> saved() {
        return saved;
    }

    /** Deletes all promises and rows, and gives the database a new identity. */
    public Future<Void> erase() {
        return connection
                .query(ERASE)
                .execute()
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .recover(StoreException::failedFuture)
                .mapEmpty();
    }
}
