package io.trivet.worker.role;

import io.trivet.core.consensus.cache.RowArena;
import io.trivet.core.consensus.leader.LaneResources;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.protocol.StepClient;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.consensus.replica.PromiseCheck;
import io.trivet.core.consensus.replica.StallDetectingStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.worker.store.LaneStore;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;

/**
 * Serves some of a worker's partitions on one event loop, over its own fenced PostgreSQL connections.
 *
 * <p>If the store fails, the lane discards the store and its in-memory replicas, then reconnects. In-memory state
 * therefore never outlives the connection that it was read from.
 */
final class Lane {
    static final String AWAITING_LINEAGE_CHECK = "waiting for other workers to verify this worker's database";

    private static final Set<StoreException.Kind> FATAL =
            Set.of(StoreException.Kind.NOT_OURS, StoreException.Kind.OUTDATED, StoreException.Kind.DAMAGED);
    private static final int NOT_SERVING = -1;

    private final LaneEnvironment environment;
    private final LaneReplicaClient replicaClient;
    private final DiskErrors diskErrors;

    /** Its memory outlives a connection, because Java frees such buffers late. Its rows end with their leaders. */
    private final RowArena packedRows;

    /** A fault in memory only reloads the lane. It never costs the database, because a bug would hit every replica. */
    private final PromiseCheck promises = new PromiseCheck(
            new HashMap<>(),
            facts -> reportViolation(StoreException.Kind.STATEMENT_FAILED, facts),
            facts -> reportViolation(StoreException.Kind.DAMAGED, facts));

    private Optional<Connection> connection = Optional.empty();
    private Optional<ClusterMap> map = Optional.empty();
    private StepClient steps = StepClient.NONE;
    private String problem = AWAITING_LINEAGE_CHECK;
    private int workerNumber = NOT_SERVING;
    private boolean connecting;
    private boolean stopped;

    Lane(LaneEnvironment environment, LaneReplicaClient replicaClient) {
        this.environment = environment;
        this.replicaClient = replicaClient;
        this.packedRows = new RowArena(
                replicaClient.limits(),
                environment.tuning().consensus().limits().cache().packedBytes(),
                ByteBuffer::allocateDirect);
        this.diskErrors = new DiskErrors(environment.loop());
    }

    /** The client needs the lane's RPC endpoint, which needs the lane. Call this before {@link #serve}. */
    void setStepClient(StepClient client) {
        steps = client;
    }

    /** Starts serving under this worker number. The lane keeps reconnecting until it is paused or stopped. */
    void serve(int worker) {
        disconnect("the worker number has changed");
        problem = "connecting to PostgreSQL";
        workerNumber = worker;
        if (!connecting) {
            connect();
        }
    }

    /** Stops serving until the next call of {@link #serve}. */
    void pause(String reason) {
        disconnect(reason);
        problem = reason;
        workerNumber = NOT_SERVING;
    }

    /** Stops serving for good. */
    void abandon(StoreException damage) {
        stopped = true;
        pause(damage.getMessage());
    }

    /** Closes the replicas and the store. New replicas on the same store could miss a promise that is in flight. */
    private Future<Void> disconnect(String reason) {
        Optional<Connection> last = connection;
        connection = Optional.empty();
        last.ifPresent(current -> current.close(reason));
        return last.map(current -> current.store.close()).orElse(Future.succeededFuture());
    }

    private void connect() {
        connecting = !stopped && workerNumber != NOT_SERVING;
        if (connecting) {
            environment
                    .machine()
                    .connect(
                            environment.loop(),
                            environment.index(),
                            environment.commitCounter().lineage())
                    .onSuccess(this::onConnected)
                    .onFailure(this::onFailure);
        }
    }

    private void onConnected(LaneStore store) {
        connecting = false;
        if (stopped || workerNumber == NOT_SERVING) {
            store.close();
            return;
        }
        environment.commitCounter().update(environment.index(), store.commitCount());
        Connection fresh = new Connection(store);
        connection = Optional.of(fresh);
        openReplicas(fresh);
    }

    private void openReplicas(Connection current) {
        int worker = workerNumber;
        // The stall limit grows with the load: resigning does not help while the other replicas are just as slow.
        StallDetectingStorage monitor = new StallDetectingStorage(
                current.store,
                promises,
                environment.loop(),
                () -> Math.max(environment.tuning().stallMillis(), replicaClient.expectedCommitMillis()),
                current);
        current.monitor = Optional.of(monitor);
        LaneReplicas.open(new LaneResources(replicaEnvironment(worker), packedRows), monitor, environment::owns)
                .onSuccess(replicas -> {
                    if (isCurrent(current)) {
                        current.replicas = Optional.of(replicas);
                        problem = "";
                        replicaClient.setLocalReplicas(worker, replicas);
                        environment.events().onConnected(environment.index());
                        map.ifPresent(replicas::applyMap);
                    } else {
                        replicas.close("the connection has ended");
                    }
                });
    }

    private StoreException reportViolation(StoreException.Kind kind, String facts) {
        environment.machine().observe(environment.events()).onViolation(facts);
        return new StoreException(kind, facts);
    }

    private ReplicaEnvironment replicaEnvironment(int worker) {
        return new ReplicaEnvironment(
                worker,
                environment.session(),
                replicaClient,
                environment.loop(),
                environment.loop().random()::nextLong,
                environment.tuning().consensus(),
                environment.machine().observe(environment.events()),
                steps);
    }

    private boolean isCurrent(Connection candidate) {
        return connection.filter(current -> current == candidate).isPresent();
    }

    private void onStoreLost(Connection candidate, Throwable cause) {
        if (isCurrent(candidate)) {
            disconnect("the connection to PostgreSQL was lost");
            onFailure(cause);
        }
    }

    private void onFailure(Throwable error) {
        Throwable cause = diskErrors.escalate(error);
        problem = WorkerExit.messageOf(cause);
        if (cause instanceof StoreException failure && FATAL.contains(failure.kind())) {
            stopped = true;
            environment.events().onFatalError(failure);
        } else if (!stopped) {
            connecting = true;
            environment.events().onDisconnected(environment.index(), problem);
            environment.loop().schedule(environment.tuning().reconnectMillis(), this::connect);
        }
    }

    /** Empty while the lane is not connected. */
    Optional<LaneReplicas> replicas() {
        return connection.flatMap(current -> current.replicas);
    }

    Optional<LaneStore> store() {
        return connection.map(current -> current.store);
    }

    Status status() {
        return replicas().isEmpty() ? Status.UNAVAILABLE : isStalled() ? Status.SLOW : Status.HEALTHY;
    }

    private boolean isStalled() {
        return connection
                .flatMap(current -> current.monitor)
                .filter(StallDetectingStorage::isStalled)
                .isPresent();
    }

    /** Returns the reason why the lane is unhealthy, or an empty string. */
    String problem() {
        return status() == Status.SLOW ? stallMessage() : problem;
    }

    private String stallMessage() {
        return "PostgreSQL has not answered for " + environment.tuning().stallMillis() + " ms";
    }

    Optional<ClusterMap> map() {
        return map;
    }

    int workerNumber() {
        return workerNumber;
    }

    boolean owns(int partition) {
        return environment.owns(partition);
    }

    void acceptHandover(int partition) {
        replicas().ifPresent(replicas -> {
            environment.events().onHandover(partition);
            replicas.tryToLead(partition);
        });
    }

    void onOwnDamage(int partition, Bytes key, RowDamage.Kind kind) {
        if (workerNumber != NOT_SERVING) {
            environment.events().onDamage(new RowDamage(partition, key, workerNumber, kind));
        }
    }

    void updateMap(ClusterMap newest) {
        map = Optional.of(newest);
        environment.events().onNewMap(newest);
        replicas().ifPresent(replicas -> replicas.applyMap(newest));
    }

    void saveLastSeen(Optional<ClusterMap> newest, Collection<DatabaseLineage> seen) {
        connection.ifPresent(
                current -> current.store.saveLastSeen(newest, seen).onFailure(cause -> onStoreLost(current, cause)));
    }

    /** Runs a trivial query. Without it, an idle lane would not notice that its database is gone or stalled. */
    void probe() {
        connection.filter(current -> !current.probing).ifPresent(current -> {
            current.probing = true;
            current.monitor
                    .orElseThrow()
                    .watchProbe(current.store::queryFence)
                    .onComplete(answer -> current.probing = false);
        });
    }

    /** Ends all leaderships. Completes when the store is closed. */
    Future<Void> stop() {
        stopped = true;
        return disconnect("the worker is stopping");
    }

    /** A store, and the in-memory state that must be discarded with it. */
    private final class Connection implements StallDetectingStorage.Listener {
        private final LaneStore store;
        private Optional<StallDetectingStorage> monitor = Optional.empty();
        private Optional<LaneReplicas> replicas = Optional.empty();
        private boolean probing;

        Connection(LaneStore store) {
            this.store = store;
        }

        void close(String reason) {
            replicas.ifPresent(open -> open.close(reason));
            replicas = Optional.empty();
        }

        @Override
        public void onLost(Throwable cause) {
            Lane.this.onStoreLost(this, cause);
        }

        @Override
        public void onUnreadableRow(int partition, Optional<Bytes> key) {
            RowDamage.Kind kind = key.isPresent() ? RowDamage.Kind.UNREADABLE : RowDamage.Kind.BAD_PAGE;
            onOwnDamage(partition, key.orElse(Bytes.EMPTY), kind);
        }

        @Override
        public void onStalled() {
            if (isCurrent(this)) {
                environment.events().onStalled(environment.index(), Lane.this.stallMessage());
                replicas.ifPresent(open -> open.resign("the database does not answer"));
            }
        }

        @Override
        public void onRecovered() {
            if (isCurrent(this)) {
                environment.events().onStallEnded(environment.index());
            }
        }
    }
}
