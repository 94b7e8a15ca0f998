package io.trivet.simulation.model;

import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaLatency;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.consensus.replica.StallDetectingStorage;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.link.LinkRequest;
import io.trivet.core.link.LinkRequestHandler;
import io.trivet.core.link.PullPage;
import io.trivet.core.listing.LaneKeyListing;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.routing.Gateway;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.RoundTrips;
import io.trivet.simulation.world.SimStore;
import io.trivet.simulation.world.SimStoreOptions;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Runs the real {@link LaneReplicas} on a simulated store, and recreates both when the connection is lost. */
public final class SimLane implements StallDetectingStorage.Listener {
    private static final long STALL_LIMIT_MILLIS = 60;
    private static final long RECONNECT_MILLIS = 15;

    private final SimCluster cluster;
    private final SimWorkerProcess process;
    private final int index;
    private final Optional<LinkRequestHandler> linkRequests;
    private final ReplicaLatency latency;
    private final LaneKeyListing listing;
    private SimStore store;
    private Optional<LaneReplicas> replicas = Optional.empty();
    private Optional<Gateway> gateway = Optional.empty();
    private boolean stalled;

    SimLane(SimCluster cluster, SimWorkerProcess process, int index) {
        this.cluster = cluster;
        this.process = process;
        this.index = index;
        this.linkRequests = cluster.world().site().map(site -> new LinkRequestHandler(() -> replicas, site.settings()));
        this.latency = new ReplicaLatency(process.time(), () -> RoundTrips.NONE);
        this.listing = new LaneKeyListing(
                () -> replicas,
                process.time(),
                LimitRegistry.unread(),
                cluster.profile().settings());
        this.store = newStore();
    }

    private SimStore newStore() {
        SimStoreOptions options = cluster.storeOptions();
        return new SimStore(
                process.node().database(),
                index,
                process.time(),
                cluster.latency(),
                process.node().locksDatabase() ? options.confirmingFromMemory() : options);
    }

    void connect(Consumer<SimLane> then) {
        store.abandon();
        store = newStore();
        store.connect()
                .onSuccess(connected -> then.accept(this))
                .onFailure(cause -> process.time().schedule(RECONNECT_MILLIS, () -> connect(then)));
    }

    /** The database may have been restored or taken over while this lane was disconnected. */
    void checkLineage() {
        SimStore connected = store;
        connected
                .transaction(database -> database.lineage(database.node().nonce))
                .onSuccess(found -> process.onReconnected(this, found))
                .onFailure(cause -> process.time().schedule(RECONNECT_MILLIS, () -> connect(SimLane::checkLineage)));
    }

    void open() {
        StallDetectingStorage watched =
                new StallDetectingStorage(store, process.time(), () -> STALL_LIMIT_MILLIS, this);
        ReplicaEnvironment environment = new ReplicaEnvironment(
                process.node().number(),
                process.session(),
                new Client(),
                process.time(),
                cluster.random()::nextLong,
                cluster.profile().settings(),
                new SimulationListener(cluster, process.node()),
                this::sendStep);
        stalled = false;
        LaneReplicas.open(environment, watched, this::isOwn).onSuccess(opened -> {
            replicas = Optional.of(opened);
            applyMap();
        });
    }

    /** The gateway draws a random number, so only runs with transactions create it. */
    private Future<StepReply> sendStep(Bytes key, TransactionStep step) {
        gateway = gateway.or(() -> Optional.of(new SimWorkerClient(
                        cluster, process.node().number(), process.node().toString(), process.time())
                .newGateway()));
        process.map().ifPresent(gateway.get()::updateMap);
        return gateway.get().sendStep(key, step);
    }

    private boolean isOwn(int partition) {
        return index == EventBusAddresses.laneOf(partition, process.lanes().size());
    }

    private final class Client implements ReplicaClient {
        @Override
        public Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
            if (worker == process.node().number()) {
                return process.handle(request);
            }
            return latency.measure(worker, request, cluster.callReplica(process, worker, request));
        }

        @Override
        public long responsesFrom(int worker) {
            return latency.responsesFrom(worker);
        }
    }

    @Override
    public void onLost(Throwable cause) {
        cluster.counters().lanesLost++;
        cluster.trace().add(() -> process.node() + " lane " + index + " lost: " + cause.getMessage());
        replicas.ifPresent(present -> present.close("the store is lost"));
        replicas = Optional.empty();
        process.time().schedule(RECONNECT_MILLIS, () -> connect(SimLane::checkLineage));
    }

    @Override
    public void onStalled() {
        stalled = true;
        replicas.ifPresent(present -> present.resign("the database does not answer"));
        process.time().schedule(STALL_LIMIT_MILLIS, () -> stalled = false);
    }

    @Override
    public void onRecovered() {}

    Future<ReplicaResponse> handle(ReplicaRequest<?> request) {
        return replicas.map(open -> open.handle(request))
                .orElseGet(() -> Promise.<ReplicaResponse>promise().future());
    }

    Future<OperationResponse> execute(OperationRequest request) {
        return replicas.filter(open -> !stalled)
                .map(open -> open.execute(request))
                .orElseGet(() -> Future.succeededFuture(new OperationResponse(Rejected.because(Reason.NOT_LEADER), 0)));
    }

    Future<LanePage> list(LaneQuery query) {
        return listing.list(query);
    }

    Future<SnapshotMark.Answer> mark(SnapshotMark mark) {
        return listing.mark(mark);
    }

    public Future<PullPage> handle(LinkRequest request) {
        return linkRequests.orElseThrow().handle(request);
    }

    void applyMap() {
        process.map().ifPresent(map -> replicas.ifPresent(open -> open.applyMap(map)));
        boolean finalized = replicas.flatMap(LaneReplicas::map)
                .filter(map -> map.clusterVersion() == UpgradeWorkload.NEXT.highest())
                .isPresent();
        if (finalized) {
            store.transaction(database -> database.node().usesNewTable = true);
        }
    }

    /** Stores the newest cluster map and the lineages of the other workers. */
    void saveLastSeen() {
        if (replicas.isEmpty()) {
            return;
        }
        Map<UUID, DatabaseLineage> seen = Map.copyOf(process.seenLineages());
        Optional<ClusterMap> map = process.map();
        store.transaction(database -> {
                    database.node().seenLineages.putAll(seen);
                    map.ifPresent(database.node()::save);
                    return true;
                })
                .onFailure(cause -> cluster.trace().add(() -> process.node() + " could not save its state"));
    }

    Map<Integer, Ballot> leads() {
        return replicas.map(LaneReplicas::leaderBallots).orElse(Map.of());
    }

    int index() {
        return index;
    }

    Optional<LaneReplicas> replicas() {
        return replicas;
    }

    SimStore store() {
        return store;
    }

    String describe() {
        return (replicas.isPresent() ? "open" : "closed") + (stalled ? " stalled" : "")
                + (store.isDead() ? " dead" : "") + " leads " + leads();
    }

    void abandon() {
        store.abandon();
    }
}
