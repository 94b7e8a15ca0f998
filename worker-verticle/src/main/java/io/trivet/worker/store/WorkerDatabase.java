package io.trivet.worker.store;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker's own database, from its start to its end: schema, the lock that says whose it is, and the count of starts.
 * Used on the event loop on which it was opened.
 */
public final class WorkerDatabase {
    /** What whoever opened it wants to know. */
    public interface Listener {
        /** Another process has been started over this database, or it was replaced by another: this one has to stop. */
        void onOwnershipLost(String why);
    }

    private static final Logger LOG = LoggerFactory.getLogger(WorkerDatabase.class);
    private static final long RELOCK_MILLIS = 1_000;
    private static final long SIZE_TIMEOUT_SECONDS = 5;
    private static final long START_TIMEOUT_SECONDS = 60;
    private static final String SIZE = """
            select case when reltuples < 10000
                then (select count(*) from (select from rows where value is not null limit 20000) few)
                else reltuples::bigint end as rows,
              pg_total_relation_size(oid) as bytes
            from pg_class where oid = 'rows'::regclass""";

    private final StoreContext context;
    private final Listener listener;
    private final StartState startState;
    private Optional<PgConnection> lockConnection;
    private boolean closed;

    private WorkerDatabase(
            StoreContext context, Listener listener, StartState startState, PgConnection lockConnection) {
        this.context = context;
        this.listener = listener;
        this.startState = startState;
        this.lockConnection = Optional.empty();
        holdLock(lockConnection);
    }

    /**
     * Makes or upgrades the schema, ends what is left of former processes, and counts this start. Fails when that is
     * not possible now; whoever asks tries again unless the failure says {@link StoreException.Kind#UNSUPPORTED}.
     *
     * @param lanes how many lanes this process has
     * @param identityToReset an identity that this database is to give up, with all that it stores, if it has it
     */
    public static Future<WorkerDatabase> open(
            StoreContext context, int lanes, Optional<UUID> identityToReset, Listener listener) {
        return PostgresConnections.open(context, Labels.LOCK_LABEL, 1)
                .compose(connection -> start(context, connection, lanes, identityToReset)
                        .map(startState -> new WorkerDatabase(context, listener, startState, connection))
                        .onFailure(cause -> PostgresConnections.close(connection)));
    }

    private static Future<StartState> start(
            StoreContext context, PgConnection connection, int lanes, Optional<UUID> identityToReset) {
        // To bring large tables up to date may take long; whatever else is not answered by then never will be.
        return PostgresServerCheck.requireDurability(
                        connection, context.settings().allowDataLoss())
                .onSuccess(WorkerDatabase::warn)
                .compose(checked -> Anchor.seizeLock(connection))
                .compose(locked -> SessionTakeover.terminateSessions(connection, Labels.worker()))
                .timeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .compose(ended -> SchemaMigrations.migrate(connection))
                .compose(installed -> new StartTransaction(connection, lanes)
                        .execute(nonce(), identityToReset)
                        .timeout(START_TIMEOUT_SECONDS, TimeUnit.SECONDS))
                .recover(cause -> Future.failedFuture(Failures.from(cause)));
    }

    private static void warn(List<String> unsafeSettings) {
        if (!unsafeSettings.isEmpty()) {
            LOG.warn(
                    "PostgreSQL MAY LOSE WHAT WAS ACKNOWLEDGED, which was allowed: {}",
                    String.join(", ", unsafeSettings));
        }
    }

    /** Anything but zero, which stands for no session. */
    private static long nonce() {
        SecureRandom random = new SecureRandom();
        long nonce = random.nextLong();
        return nonce == 0 ? 1 : nonce;
    }

    public StartState startState() {
        return startState;
    }

    /** How much it holds. Fails while there is no connection, or when there is no answer. */
    public Future<Size> size() {
        return lockConnection
                .map(connection -> connection.query(SIZE).execute())
                .orElseGet(() -> Future.failedFuture(Failures.closed()))
                .timeout(SIZE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .map(found -> found.iterator().next())
                .map(row -> new Size(row.getLong("rows"), row.getLong("bytes")))
                .recover(cause -> Future.failedFuture(Failures.from(cause)));
    }

    public Future<Void> close() {
        closed = true;
        return lockConnection.map(PostgresConnections::close).orElse(Future.succeededFuture());
    }

    // ---------------------------------------------------------------- the lock

    private void holdLock(PgConnection connection) {
        lockConnection = Optional.of(connection);
        connection.closeHandler(gone -> {
            lockConnection = Optional.empty();
            scheduleRelock();
        });
    }

    /** The lock went with its session. Others are ended by it no more; what they may do is for the fences to say. */
    private void scheduleRelock() {
        if (!closed) {
            context.scheduler()
                    .schedule(
                            RELOCK_MILLIS,
                            () -> PostgresConnections.open(context, Labels.LOCK_LABEL, 1)
                                    .onSuccess(this::relock)
                                    .onFailure(cause -> scheduleRelock()));
        }
    }

    private void relock(PgConnection connection) {
        LineageQuery.requireSameDatabase(connection, startState.lineage())
                .compose(own -> Anchor.tryLock(connection))
                .compose(
                        locked -> locked && !closed ? Future.succeededFuture() : Future.failedFuture(Failures.closed()))
                .onSuccess(locked -> holdLock(connection))
                .onFailure(cause -> {
                    PostgresConnections.close(connection);
                    onRelockFailed(Failures.from(cause));
                });
    }

    private void onRelockFailed(StoreException cause) {
        if (cause.kind() != StoreException.Kind.NOT_OURS) {
            scheduleRelock();
        } else if (!closed) {
            listener.onOwnershipLost(cause.getMessage());
        }
    }

    /**
     * What a worker's database knew when this process was started over it, the start itself counted.
     *
     * @param life as it may be told to others; its beat is the sum over all lanes, those of former starts included
     * @param beats of the lanes of this start: what is left of the sum belongs to lanes that are used no more
     * @param map the newest chosen map that it has seen
     * @param seen the furthest life that it has seen of each identity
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
     * How much a worker's database holds, as PostgreSQL estimates it.
     *
     * @param rows tombstones and floors included
     * @param bytes on disk, indexes included
     */
    public record Size(long rows, long bytes) {}
}
