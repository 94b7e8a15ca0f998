package io.trivet.simulation.cluster;

import io.trivet.core.data.Ballot;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.transaction.TransactionDriver;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Optional;

/** Runs the real {@link Gateway} on the simulated network. */
final class SimGateway {
    private final SimCluster cluster;
    private final int address;
    private final SimWallClock clock;
    private SimScheduler time;
    private Gateway gateway;
    private KnownLeaders leaders;
    private Optional<SimWatchHub> hub = Optional.empty();
    private Optional<ClusterMap> map = Optional.empty();
    private Runnable onStart = () -> {};

    SimGateway(SimCluster cluster, int address) {
        this.cluster = cluster;
        this.address = address;
        this.clock = new SimWallClock(
                cluster.world().clockOffset() + cluster.random().below(30), 0);
        start();
    }

    void start() {
        time = new SimScheduler(cluster.time(), cluster.random().below(1_000), clock);
        gateway = new SimWorkerClient(cluster, address, toString(), time).newGateway();
        leaders = new KnownLeaders(time);
        map.ifPresent(gateway::updateMap);
        hub = cluster.watchWorkload().map(watchWorkload -> new SimWatchHub(cluster, this));
        onStart.run();
    }

    /** Runs the task now, and again after each restart. */
    void runOnEachStart(Runnable task) {
        onStart = task;
        task.run();
    }

    /** Drops all operations in flight without answering their clients. */
    void restart() {
        time.kill();
        start();
    }

    Future<GatewayResult> submit(GatewayRequest submission) {
        Promise<GatewayResult> result = Promise.promise();
        Gateway current = gateway;
        time.deliver(() -> current.submit(submission).onComplete(result));
        return result.future();
    }

    Future<TransactionOutcome> submit(TransactionRequest transaction) {
        Promise<TransactionOutcome> result = Promise.promise();
        Gateway current = gateway;
        time.deliver(() -> TransactionDriver.run(current, transaction).onComplete(result));
        return result.future();
    }

    void onMap(ClusterMap newest) {
        time.deliver(() -> {
            if (map.map(ClusterMap::version).orElse(0L) < newest.version()) {
                map = Optional.of(newest);
                gateway.updateMap(newest);
            }
        });
    }

    void onHeartbeat(int worker, Map<Integer, Ballot> leads, Optional<ClusterMap> newest) {
        newest.ifPresent(this::onMap);
        time.deliver(() -> gateway.onHeartbeat(worker, leads));
        time.deliver(() -> leaders.onHeartbeat(leads));
    }

    Optional<ClusterMap> map() {
        return map;
    }

    int knownLeader(int partition) {
        return leaders.leader(map.orElseThrow(), partition);
    }

    /** Each restart creates a new hub. */
    SimWatchHub hub() {
        return hub.orElseThrow();
    }

    /** Use it only from tasks of {@link #time}. Each restart creates a new gateway. */
    Gateway gateway() {
        return gateway;
    }

    SimScheduler time() {
        return time;
    }

    int address() {
        return address;
    }

    boolean isReady() {
        return map.isPresent();
    }

    @Override
    public String toString() {
        return "g" + (address - SimCluster.FIRST_GATEWAY);
    }
}
