package io.trivet.worker.store;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.transport.message.NodeFacts.Postgres;
import io.trivet.worker.store.connection.OldSessionTerminator;
import io.trivet.worker.store.connection.PostgresConnections;
import io.trivet.worker.store.connection.PostgresFactsQuery;
import io.trivet.worker.store.connection.PostgresServerCheck;
import io.trivet.worker.store.connection.PromotedDatabaseCheck;
import io.trivet.worker.store.connection.StoreContext;
import io.trivet.worker.store.connection.StoreException;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Claims a database for one worker process and holds its ownership lock. Use it only on the event loop that opened it.
 */
public final class WorkerDatabase {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerDatabase.class);
    private static final long RELOCK_MILLIS = 1_000;
    private static final long SIZE_TIMEOUT_SECONDS = 5;
    private static final long FACTS_TIMEOUT_SECONDS = 1;
    private static final long START_TIMEOUT_SECONDS = 60;
    private static final String SIZE = """
            select case when reltuples < 10000
                then (select count(*) from (select from entries where not deleted and partition >= 0 limit 20000) few)
                else reltuples::bigint end as rows,
              pg_total_relation_size(oid) + pg_total_relation_size('log') as bytes,
              pg_size_bytes(current_setting('shared_buffers')) as buffer_bytes
            from pg_class where oid = 'rows'::regclass""";

    private final StoreContext context;
    private final Consumer<StoreException> onOwnershipLost;
    private final StartState startState;
    private final ListIndex listIndex;
    private Optional<PgConnection> lockConnection;
    private Future<Postgres> lastFacts = Future.succeededFuture();
    private Future<Map<String, Long>> lastGroupSizes = Future.succeededFuture(Map.of());
    private boolean closed;

    private WorkerDatabase(
            StoreContext context,
            Consumer<StoreException> onOwnershipLost,
            StartState startState,
            PgConnection lockConnection) {
        this.context = context;
        this.onOwnershipLost = onOwnershipLost;
        this.startState = startState;
        this.listIndex = new ListIndex(context, startState.laneCommits().size());
        this.lockConnection = Optional.empty();
        holdLock(lockConnection);
    }

    /**
     * Terminates the sessions of earlier processes, migrates the schema and runs the {@link WorkerStartupTransaction}.
     * On failure, the {@link StoreException.Kind} tells whether to retry.
     *
     * @param onOwnershipLost must end the worker: another process has started on the database, or it was replaced
     */
    public static Future<WorkerDatabase> open(
            StoreContext context, int lanes, Consumer<StoreException> onOwnershipLost) {
        return PostgresConnections.open(context, OldSessionTerminator.LOCK_LABEL, 1)
                .compose(connection -> start(context, connection, lanes)
                        .map(startState -> new WorkerDatabase(context, onOwnershipLost, startState, connection))
                        .onFailure(cause -> PostgresConnections.close(connection)));
    }

    private static Future<StartState> start(StoreContext context, PgConnection connection, int lanes) {
        WorkerStartupTransaction startup = new WorkerStartupTransaction(connection, lanes);
        StoreSettings.Database settings = context.settings().database();
        return PostgresServerCheck.requireSafe(connection, settings)
                .onSuccess(checked -> warn(checked.unsafeSettings()))
                .compose(checked -> PostgresServerCheck.requireConnections(connection, lanes))
                .compose(checked -> PostgresServerCheck.warnWithoutChecksums(connection))
                .compose(checked -> DatabaseSchema.createSchemaIfMissing(connection, settings.schema()))
                // A release that does not fit must not end the sessions of a running worker.
                .compose(created -> DatabaseSchema.checkUnlessEmpty(connection))
                .compose(fitting -> OldSessionTerminator.seizeLock(connection))
                .compose(
                        locked -> OldSessionTerminator.terminateSessions(connection, OldSessionTerminator.LABEL_PREFIX))
                .compose(ended -> DatabaseSchema.checkAndMigrate(connection, settings.schema()))
                .compose(installed -> PromotedDatabaseCheck.require(connection, settings))
                .compose(accepted -> LostPageCheck.checkFences(connection))
                .timeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .compose(checked -> startup.execute(nonce())
                        .compose(state -> startup.recoverLogs().map(state))
                        .timeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .recover(StoreException::failedFuture);
    }

    private static void warn(List<String> unsafeSettings) {
        if (!unsafeSettings.isEmpty()) {
            LOG.warn(
                    "PostgreSQL CAN LOSE COMMITTED DATA: {}. Continuing because of --dev or POSTGRES_ALLOW_DATA_LOSS.",
                    String.join(", ", unsafeSettings));
        }
    }

    /** Never zero, which means "no session". */
    private static long nonce() {
        SecureRandom random = new SecureRandom();
        long nonce = random.nextLong();
        return nonce == 0 ? 1 : nonce;
    }

    public StartState startState() {
        return startState;
    }

    /** Fails while PostgreSQL is disconnected or does not respond. */
    public Future<Size> size() {
        return lockConnection
                .map(connection -> connection.query(SIZE).execute())
                .orElseGet(() -> Future.failedFuture(StoreException.closed()))
                .timeout(SIZE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .map(found -> found.iterator().next())
                .map(row -> new Size(row.getLong("rows"), row.getLong("bytes"), row.getLong("buffer_bytes")))
                .recover(StoreException::failedFuture);
    }

    /** Finds damage while the lanes stay connected. Their queries take each partition's generation from the table. */
    public Future<Void> checkPartitions() {
        return lockConnection.map(LostPageCheck::checkPartitions).orElseGet(Future::succeededFuture);
    }

    /** Call this regularly. It builds the {@link ListIndex} if that is missing and fits, and logs a failed build. */
    public Future<Void> maintainListIndex(long freeBytes) {
        return lockConnection
                .map(connection -> listIndex.buildIfMissing(connection, freeBytes))
                .orElseGet(Future::succeededFuture);
    }

    /** Fails at once while an earlier query hangs, so that queries cannot pile up. */
    public Future<Postgres> facts() {
        if (!lastFacts.isComplete()) {
            return Future.failedFuture(StoreException.timedOut(FACTS_TIMEOUT_SECONDS));
        }
        lastFacts = lockConnection
                .map(connection ->
                        PostgresFactsQuery.read(connection, context.settings().database()))
                .orElseGet(() -> Future.failedFuture(StoreException.closed()));
        return lastFacts.timeout(FACTS_TIMEOUT_SECONDS, TimeUnit.SECONDS).recover(StoreException::failedFuture);
    }

    /** Returns each large group's share of the rows, in percent. Callers share a query that is still running. */
    public Future<Map<String, Long>> groupSizes() {
        if (lastGroupSizes.isComplete()) {
            lockConnection.ifPresent(connection -> lastGroupSizes = GroupSizeQuery.read(connection));
        }
        return lastGroupSizes.timeout(FACTS_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    public Future<Void> close() {
        closed = true;
        return lockConnection.map(PostgresConnections::close).orElse(Future.succeededFuture());
    }

    private void holdLock(PgConnection connection) {
        lockConnection = Optional.of(connection);
        connection.closeHandler(gone -> {
            lockConnection = Optional.empty();
            scheduleRelock();
        });
    }

    /** Retakes the lock after its session has ended. Unlike a start, this never terminates another holder. */
    private void scheduleRelock() {
        if (!closed) {
            context.scheduler()
                    .schedule(
                            RELOCK_MILLIS,
                            () -> PostgresConnections.open(context, OldSessionTerminator.LOCK_LABEL, 1)
                                    .onSuccess(this::relock)
                                    .onFailure(cause -> scheduleRelock()));
        }
    }

    private void relock(PgConnection connection) {
        LineageQuery.requireSameDatabase(connection, startState.lineage())
                .compose(own -> OldSessionTerminator.tryLock(connection))
                .compose(locked ->
                        locked && !closed ? Future.succeededFuture() : Future.failedFuture(StoreException.closed()))
                .onSuccess(locked -> holdLock(connection))
                .onFailure(cause -> {
                    PostgresConnections.close(connection);
                    onRelockFailed(StoreException.from(cause));
                });
    }

    private void onRelockFailed(StoreException cause) {
        if (cause.kind() != StoreException.Kind.NOT_OURS && cause.kind() != StoreException.Kind.OUTDATED) {
            scheduleRelock();
        } else if (!closed) {
            onOwnershipLost.accept(cause);
        }
    }

    /**
     * The state of the database just after this process recorded its start.
     *
     * @param lineage its commit count covers all lanes, including lanes that only earlier runs used
     * @param laneCommits the commit count of each lane of this run
     * @param map the newest saved cluster map
     * @param seenLineages the newest saved lineage of each other worker
     */
    public record StartState(
            DatabaseLineage lineage,
            List<Long> laneCommits,
            Optional<ClusterMap> map,
            Map<UUID, DatabaseLineage> seenLineages) {
        public StartState {
            laneCommits = List.copyOf(laneCommits);
            seenLineages = Map.copyOf(seenLineages);
        }
    }

    /**
     * PostgreSQL's estimate of the database's size.
     *
     * @param rows may include tombstones and partition metadata
     * @param bytes the size on disk, including indexes
     */
    public record Size(long rows, long bytes, long bufferBytes) {}
}
