package io.trivet.simulation;

import io.trivet.bus.Topics;
import io.trivet.bus.wire.RowCodec;
import io.trivet.cluster.ClusterMap;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.consensus.replica.MonitoredStorage;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.simulation.world.SimStore;
import io.trivet.watch.Changes;
import io.trivet.watch.Poll;
import io.trivet.watch.leader.Lookout;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** One lane of a worker's process: a store, and the replica over it. When the store is lost both are made anew. */
final class Lane implements MonitoredStorage.Listener {
    private static final long STALL_LIMIT = 60;
    private static final long RECONNECT = 15;

    private final Cluster cluster;
    private final WorkerProcess process;
    private final int index;
    private final Optional<Lookout> lookout;
    private SimStore store;
    private Optional<LaneReplicas> replica = Optional.empty();
    private boolean stalled;

    Lane(Cluster cluster, WorkerProcess process, int index) {
        this.cluster = cluster;
        this.process = process;
        this.index = index;
        this.lookout = cluster.watching().map(watching -> watching.lookout(process.time()));
        this.lookout.ifPresent(watched -> watched.over(() -> replica));
        this.store = newStore();
    }

    private SimStore newStore() {
        return new SimStore(
                process.node().database(), index, process.time(), cluster.latency(), cluster.storeOptions());
    }

    void connect(Consumer<Lane> then) {
        store.abandon();
        store = newStore();
        store.connect()
                .onSuccess(connected -> then.accept(this))
                .onFailure(cause -> process.time().schedule(RECONNECT, () -> connect(then)));
    }

    /** Before anything is believed of a database that was connected to again. */
    void inspect() {
        SimStore connected = store;
        connected
                .transaction(database -> database.life(database.node().nonce))
                .onSuccess(found -> process.reconnected(this, found))
                .onFailure(cause -> process.time().schedule(RECONNECT, () -> connect(Lane::inspect)));
    }

    void open() {
        MonitoredStorage watched = new MonitoredStorage(store, process.time(), () -> STALL_LIMIT, this);
        ReplicaEnvironment host = new ReplicaEnvironment(
                process.node().number(),
                process.session(),
                this::ask,
                process.time(),
                cluster.dice()::nextLong,
                cluster.profile().settings(),
                cluster.rules(),
                witness());
        stalled = false;
        LaneReplicas.open(host, watched, RowCodec.PACKING, this::isOwn).onSuccess(opened -> {
            replica = Optional.of(opened);
            seeMap();
        });
    }

    private Witness witness() {
        return lookout.<Witness>map(watched -> new WatchedWitness(cluster, process.node(), watched))
                .orElseGet(() -> new Witness(cluster, process.node()));
    }

    private boolean isOwn(int partition) {
        return index == Topics.laneOf(partition, process.lanes().size());
    }

    private Future<ReplicaResponse> ask(int worker, ReplicaRequest request) {
        if (worker == process.node().number()) {
            return process.answer(request);
        }
        return cluster.ask(process, worker, request);
    }

    @Override
    public void onLost(Throwable cause) {
        cluster.counters().lanesLost++;
        cluster.trace().add(() -> process.node() + " lane " + index + " lost: " + cause.getMessage());
        replica.ifPresent(present -> present.close("the store is lost"));
        replica = Optional.empty();
        process.time().schedule(RECONNECT, () -> connect(Lane::inspect));
    }

    @Override
    public void onStalled() {
        stalled = true;
        replica.ifPresent(present -> present.resign("the database does not answer"));
        process.time().schedule(STALL_LIMIT, () -> stalled = false);
    }

    @Override
    public void onRecovered() {}

    Future<ReplicaResponse> answer(ReplicaRequest request) {
        return replica.map(open -> open.handle(request))
                .orElseGet(() -> Promise.<ReplicaResponse>promise().future());
    }

    Future<OperationResponse> perform(OperationRequest send) {
        return replica.filter(open -> !stalled)
                .map(open -> open.execute(send))
                .orElseGet(() -> Future.succeededFuture(new OperationResponse(Rejected.because(Reason.NOT_LEADER), 0)));
    }

    Future<Changes> watch(String asker, Poll poll) {
        return lookout.orElseThrow().watch(asker, poll);
    }

    void seeMap() {
        process.map().ifPresent(map -> replica.ifPresent(open -> open.applyMap(map)));
    }

    /** Writes down what the process has seen of the map and of others, now and then. */
    void remember() {
        if (replica.isEmpty()) {
            return;
        }
        Map<UUID, DatabaseLineage> seen = Map.copyOf(process.seen());
        Optional<ClusterMap> map = process.map();
        store.transaction(database -> {
                    database.node().seen.putAll(seen);
                    database.node().map = map;
                    return true;
                })
                .onFailure(cause -> cluster.trace().add(() -> process.node() + " could not remember"));
    }

    Map<Integer, Ballot> leads() {
        return replica.map(LaneReplicas::leaderBallots).orElse(Map.of());
    }

    int index() {
        return index;
    }

    Optional<LaneReplicas> replica() {
        return replica;
    }

    SimStore store() {
        return store;
    }

    String state() {
        return (replica.isPresent() ? "open" : "closed") + (stalled ? " stalled" : "") + (store.isDead() ? " dead" : "")
                + " leads " + leads();
    }

    void abandon() {
        store.abandon();
    }
}
