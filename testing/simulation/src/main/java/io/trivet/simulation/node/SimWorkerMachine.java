package io.trivet.simulation.node;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.RestoredDatabaseCheck;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.VirtualLoop;
import io.trivet.scheduler.NodeLoop;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.world.SimDatabase;
import io.trivet.simulation.world.SimLatency;
import io.trivet.simulation.world.SimNodeRow;
import io.trivet.simulation.world.SimStore;
import io.trivet.simulation.world.SimStoreOptions;
import io.trivet.worker.role.LaneLoop;
import io.trivet.worker.role.Worker;
import io.trivet.worker.role.WorkerMachine;
import io.trivet.worker.role.WorkerState;
import io.trivet.worker.store.WorkerDatabase;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives one run of the real {@link Worker} its database and its lanes, as {@code WorkerServer} does in production. */
final class SimWorkerMachine implements WorkerMachine {
    private static final int MAX_SET_ASIDE_MILLIS = 3_000;

    private final NodeCluster cluster;
    private final SimNode node;
    private final SimDatabase database;
    private final SimStoreOptions options;
    private final SimScheduler time;
    private final ClusterMembership membership;
    private final NodeLoop main;
    private final ConsensusListener checks;
    private final List<AtomicLong> laneCommits;
    private final List<LaneLoop> lanes = new ArrayList<>();
    private final List<SimStore> stores = new ArrayList<>();
    private boolean usesNextFormats;

    SimWorkerMachine(NodeCluster cluster, SimNode node, SimScheduler time, ClusterMembership membership) {
        SimStoreOptions fenced =
                SimStoreOptions.defaults(cluster.profile().shape().lanes());
        this.cluster = cluster;
        this.node = node;
        this.options = node.locksDatabase() ? fenced.confirmingFromMemory() : fenced;
        this.database = node.database().orElseThrow();
        this.time = time;
        this.membership = membership;
        this.main = membership.loop();
        this.checks = cluster.newListener(node);
        this.laneCommits =
                Stream.generate(AtomicLong::new).limit(options.lanes()).toList();
        membership.maps().onNewer(this::onMap);
    }

    /** The lanes get a map one turn after the main loop. */
    private void onMap(ClusterMap map) {
        if (map.clusterVersion() == UpgradeWorkload.NEXT.highest()) {
            time.schedule(1, () -> usesNextFormats = true);
        }
    }

    /** The next release may use its own formats once the lane has the finalized map (rule store-version-before-use). */
    private void checkVersionIsStored(Future<?> commit) {
        if (usesNextFormats) {
            commit.onSuccess(done -> {
                if (database.node().clusterVersion < UpgradeWorkload.NEXT.highest() && !node.isRestored()) {
                    cluster.invariants()
                            .report("rule store-version-before-use: " + node
                                    + " commits before it has stored the cluster version");
                }
            });
        }
    }

    void start(Worker worker) {
        if (node.isDamaged()) {
            worker.onStoreFailed(StoreException.damaged("it does not start"));
            return;
        }
        SimStore store = newStore(0);
        store.connect()
                .compose(connected -> store.transaction(any -> recordStart()))
                .onSuccess(found -> found.ifPresentOrElse(
                        state -> worker.start(new WorkerState(state, Optional::empty)), this::exitAsMisfit))
                .onFailure(cause -> time.schedule(cluster.profile().times().reopenMillis(), () -> start(worker)));
    }

    private void exitAsMisfit() {
        membership.exitAsMisfit("the database does not fit " + membership.maps().release());
    }

    /** Returns empty if the release does not fit the database (rule exit-on-unsupported-version). */
    private Optional<WorkerDatabase.StartState> recordStart() {
        SimNodeRow row = database.node();
        if (!membership.maps().release().fits(row.clusterVersion)) {
            return Optional.empty();
        }
        IntStream.range(0, laneCommits.size()).forEach(database::raiseFence);
        row.incarnation++;
        row.nonce = main.random().nextLong() | 1;
        List<Long> commits = Collections.nCopies(laneCommits.size(), 0L);
        return Optional.of(
                new WorkerDatabase.StartState(database.lineage(row.nonce), commits, row.map, row.seenLineages));
    }

    private SimLaneStore newStore(int lane) {
        RunProfile profile = cluster.profile();
        SimLatency latency = cluster.isHealed()
                ? new SimLatency(main.random(), 0)
                : new SimLatency(main.random(), profile.faults().stallChance(), profile.slowdown(), cluster::isPaused);
        SimLaneStore store = new SimLaneStore(
                database, lane, time, latency, options, laneCommits.get(lane), this::checkVersionIsStored);
        if (stores.removeIf(SimStore::isDead)) {
            cluster.counters().lanesLost++;
        }
        stores.add(store);
        return store;
    }

    /** All loops of a process share one thread, as they do on two cores. */
    @Override
    public Future<?> deploy(LaneLoop lane) {
        lanes.add(lane);
        return Future.succeededFuture(lane.start(new VirtualLoop(time, main.clock(), main.random())));
    }

    @Override
    public Future<SimLaneStore> connect(Scheduler loop, int lane, DatabaseLineage known) {
        if (node.isDamaged()) {
            return Future.failedFuture(StoreException.damaged("its promises are lost"));
        }
        SimLaneStore store = newStore(lane);
        return store.connect()
                .compose(connected -> store.transaction(any -> database.lineage(database.node().nonce)))
                .map(found -> RestoredDatabaseCheck.checkOnReconnect(known, found))
                .compose(mismatch -> mismatch.isEmpty()
                        ? Future.succeededFuture(store)
                        : Future.failedFuture(new StoreException(StoreException.Kind.OUTDATED, mismatch.get())));
    }

    @Override
    public void rememberCluster(UUID id) {}

    @Override
    public Future<Optional<String>> checkRefill() {
        return Future.succeededFuture(Optional.empty());
    }

    /** PostgreSQL needs some time to stop. The future never completes if the process crashes meanwhile. */
    @Override
    public Future<?> setDatabaseAside() {
        return time.delay(main.random().nextInt(MAX_SET_ASIDE_MILLIS)).compose(stopped -> {
            node.setDatabaseAside();
            return time.delay(1);
        });
    }

    @Override
    public boolean keepsDamagedDatabase() {
        return node.keepsDamagedDatabase();
    }

    @Override
    public ConsensusListener observe(ConsensusListener events) {
        return new ListenerPair(checks, events);
    }

    Future<?> stopLanes() {
        return Future.join(lanes.stream().map(LaneLoop::stop).toList());
    }

    void failNextCommit() {
        stores.forEach(SimStore::failNextCommit);
    }

    void breakConnections() {
        stores.forEach(SimStore::breakConnection);
    }
}
