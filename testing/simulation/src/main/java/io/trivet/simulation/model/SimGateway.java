package io.trivet.simulation.model;

import io.trivet.core.data.Ballot;
import io.trivet.core.listing.ListingTransport;
import io.trivet.core.routing.Gateway;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.simulation.workload.ClientGateway;
import java.util.Map;
import java.util.Optional;

/** Runs the real {@link Gateway} on the simulated network. */
public final class SimGateway implements ClientGateway {
    private final SimCluster cluster;
    private final int address;
    private final SimWallClock clock;
    private SimScheduler time;
    private Gateway gateway;
    private KnownLeaders leaders;
    private Optional<ClusterMap> map = Optional.empty();
    private Runnable onStart = () -> {};

    SimGateway(SimCluster cluster, int address) {
        this.cluster = cluster;
        this.address = address;
        this.clock = cluster.newClock(cluster.random().below(30));
        start();
    }

    void start() {
        time = new SimScheduler(cluster.time(), cluster.random().below(1_000), clock);
        gateway = new SimWorkerClient(cluster, address, toString(), time).newGateway();
        leaders = new KnownLeaders(time);
        map.ifPresent(gateway::updateMap);
        onStart.run();
    }

    /** Runs the task now, and again after each restart. */
    public void runOnEachStart(Runnable task) {
        onStart = task;
        task.run();
    }

    @Override
    public void restart() {
        time.kill();
        start();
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

    public Optional<ClusterMap> map() {
        return map;
    }

    public int knownLeader(int partition) {
        return leaders.leader(map.orElseThrow(), partition);
    }

    @Override
    public ListingTransport listingTransport() {
        return new SimListTransport(cluster, address, time);
    }

    @Override
    public Gateway gateway() {
        return gateway;
    }

    @Override
    public SimScheduler time() {
        return time;
    }

    public int address() {
        return address;
    }

    public boolean isReady() {
        return map.isPresent();
    }

    @Override
    public String toString() {
        return "g" + (address - SimCluster.FIRST_GATEWAY);
    }
}
