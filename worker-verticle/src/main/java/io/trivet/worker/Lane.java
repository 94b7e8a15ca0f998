package io.trivet.worker;

import io.trivet.core.Scheduler;
import io.trivet.core.codec.RowCodec;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.consensus.replica.MonitoredStorage;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.worker.store.PostgresStore;
import io.trivet.worker.store.StoreException;
import io.trivet.worker.store.StoreException.Kind;
import io.vertx.core.Future;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * One lane of a worker: a fenced connection to its database, and the replica over it, on one event loop. When the store
 * is lost both are thrown away and made anew, so nothing that was held in memory outlives the connection it rests on.
 */
final class Lane {
    private static final Set<StoreException.Kind> FATAL =
            Set.of(StoreException.Kind.NOT_OURS, StoreException.Kind.DAMAGED);
    /** Not to serve. */
    private static final int NOT_SERVING = -1;

    private final LaneEnvironment environment;
    private final LaneReplicaClient replicaClient;
    private final DiskErrors readErrors;
    private final SecureRandom random = new SecureRandom();
    private Optional<Connection> connection = Optional.empty();
    private Optional<ClusterMap> map = Optional.empty();
    private String problem = "it waits for others to vouch for its database";
    private int workerNumber = NOT_SERVING;
    private boolean connecting;
    private boolean stopped;

    Lane(LaneEnvironment environment, LaneReplicaClient replicaClient) {
        this.environment = environment;
        this.replicaClient = replicaClient;
        this.readErrors = new DiskErrors(environment.storeContext().scheduler());
    }

    /** Serves as this worker, and goes on connecting until it is paused or stopped. */
    void serve(int worker) {
        disconnect("it serves as another");
        problem = "it has not connected to its PostgreSQL yet";
        workerNumber = worker;
        if (!connecting) {
            connect();
        }
    }

    /** Answers nothing more until it is told as whom to serve. */
    void pause(String why) {
        disconnect(why);
        problem = why;
        workerNumber = NOT_SERVING;
    }

    /** The connection goes, too: over the same one the next replica would not know of a promise that is under way. */
    private Future<Void> disconnect(String why) {
        Optional<Connection> last = connection;
        connection = Optional.empty();
        last.ifPresent(current -> current.close(why));
        return last.map(current -> current.store.close()).orElse(Future.succeededFuture());
    }

    private void connect() {
        connecting = !stopped && workerNumber != NOT_SERVING;
        if (connecting) {
            PostgresStore.connect(
                            environment.storeContext(),
                            environment.index(),
                            environment.lanes(),
                            environment.commitCounter().lineage())
                    .onSuccess(this::onConnected)
                    .onFailure(this::onFailure);
        }
    }

    private void onConnected(PostgresStore store) {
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
        // Giving up leaderships does not help while the other replicas are just as slow.
        MonitoredStorage monitor = new MonitoredStorage(
                current.store,
                environment.storeContext().scheduler(),
                () -> Math.max(environment.tuning().stallMillis(), replicaClient.adaptiveTimeoutMillis()),
                current);
        current.monitor = Optional.of(monitor);
        LaneReplicas.open(replicaEnvironment(worker), monitor, RowCodec.PACKING, environment::owns)
                .onSuccess(replicas -> {
                    if (isCurrent(current)) {
                        current.replicas = Optional.of(replicas);
                        problem = "";
                        replicaClient.setLocalReplicas(worker, replicas);
                        environment.events().onConnected(environment.index());
                        map.ifPresent(replicas::applyMap);
                    }
                });
    }

    private ReplicaEnvironment replicaEnvironment(int worker) {
        return new ReplicaEnvironment(
                worker,
                environment.session(),
                replicaClient,
                environment.storeContext().scheduler(),
                random::nextLong,
                environment.tuning().consensus(),
                environment.events());
    }

    private boolean isCurrent(Connection candidate) {
        return connection.filter(current -> current == candidate).isPresent();
    }

    private void lost(Connection candidate, Throwable cause) {
        if (isCurrent(candidate)) {
            disconnect("the store is lost");
            onFailure(readErrors.escalate(cause));
        }
    }

    private void onFailure(Throwable cause) {
        problem = Optional.ofNullable(cause.getMessage()).orElseGet(cause::toString);
        if (cause instanceof StoreException failure && FATAL.contains(failure.kind())) {
            stopped = true;
            environment.events().onFatalError(failure);
        } else if (!stopped) {
            connecting = true;
            environment.events().onDisconnected(environment.index(), problem);
            environment.storeContext().scheduler().schedule(environment.tuning().reconnectMillis(), this::connect);
        }
    }

    // ---------------------------------------------------------------- for those who ask

    /** The replica, while it can answer. */
    Optional<LaneReplicas> replicas() {
        return connection.flatMap(current -> current.replicas);
    }

    Optional<PostgresStore> store() {
        return connection.map(current -> current.store);
    }

    Status status() {
        return replicas().isEmpty() ? Status.UNAVAILABLE : isStalled() ? Status.SLOW : Status.HEALTHY;
    }

    private boolean isStalled() {
        return connection
                .flatMap(current -> current.monitor)
                .filter(MonitoredStorage::isStalled)
                .isPresent();
    }

    /** Why it is not well, or nothing. */
    String problem() {
        return status() == Status.SLOW ? stalled() : problem;
    }

    private String stalled() {
        return "its PostgreSQL has not answered for " + environment.tuning().stallMillis() + " ms";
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

    // ---------------------------------------------------------------- what the process tells it

    /** A chosen map. */
    void updateMap(ClusterMap newest) {
        map = Optional.of(newest);
        replicas().ifPresent(replicas -> replicas.applyMap(newest));
    }

    /** Writes down, by the fenced connection, what the process has seen. */
    void saveLastSeen(Optional<ClusterMap> newest, Collection<DatabaseLineage> seen) {
        connection.ifPresent(
                current -> current.store.saveLastSeen(newest, seen).onFailure(cause -> lost(current, cause)));
    }

    /** Asks its database something: one that is not used fails nobody, and would seem well for ever. */
    void probe() {
        connection.filter(current -> !current.probing).ifPresent(current -> {
            current.probing = true;
            current.store
                    .checkFence()
                    .onFailure(cause -> lost(current, cause))
                    .onComplete(answer -> current.probing = false);
        });
    }

    /** Gives up what it leads and takes no more; completes when the connection is closed. */
    Future<Void> stop() {
        stopped = true;
        return disconnect("this worker stops");
    }

    /** What there is while the database can be used. */
    private final class Connection implements MonitoredStorage.Listener {
        private final PostgresStore store;
        private Optional<MonitoredStorage> monitor = Optional.empty();
        private Optional<LaneReplicas> replicas = Optional.empty();
        private boolean probing;

        Connection(PostgresStore store) {
            this.store = store;
        }

        void close(String why) {
            replicas.ifPresent(open -> open.close(why));
            replicas = Optional.empty();
        }

        @Override
        public void onLost(Throwable cause) {
            Lane.this.lost(this, cause);
        }

        @Override
        public void onStalled() {
            if (isCurrent(this)) {
                environment.events().onStalled(environment.index(), Lane.this.stalled());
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

    /**
     * Tells a disk that is away for a moment from one that has lost what lies there: after each new connection that one
     * fails again where it is read, and a lane would be given back its partitions for a second or two, for ever.
     */
    static final class DiskErrors {
        static final int LIMIT = 10;
        static final long WINDOW_MILLIS = 600_000;

        private final Scheduler scheduler;
        private final ArrayDeque<Long> errorTimes = new ArrayDeque<>();

        DiskErrors(Scheduler scheduler) {
            this.scheduler = scheduler;
        }

        /** @param cause why a lane that had served was lost */
        Throwable escalate(Throwable cause) {
            if (!(cause instanceof StoreException failure) || failure.kind() != Kind.DISK_ERROR) {
                return cause;
            }
            errorTimes.removeIf(at -> scheduler.nowMillis() - at > WINDOW_MILLIS);
            errorTimes.add(scheduler.nowMillis());
            return errorTimes.size() < LIMIT
                    ? cause
                    : new StoreException(
                            Kind.DAMAGED, "its database cannot be read any more: " + cause.getMessage(), cause);
        }
    }
}
