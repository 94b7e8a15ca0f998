package io.trivet.simulation.model;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import java.util.Optional;
import java.util.function.Consumer;

/** Models a controller's machine. No state survives a restart. */
final class SimController {
    private final SimCluster cluster;
    private final int address;
    private Optional<SimControllerProcess> process = Optional.empty();
    private Release installed = UpgradeWorkload.PREVIOUS;

    SimController(SimCluster cluster, int address) {
        this.cluster = cluster;
        this.address = address;
    }

    void start() {
        SimScheduler time = new SimScheduler(cluster.time(), cluster.random().below(1_000), SimWallClock.exact());
        process = Optional.of(new SimControllerProcess(cluster, this, time));
        process.get().start();
    }

    /** The next process runs this release. */
    void install(Release release) {
        installed = release;
    }

    Release installed() {
        return installed;
    }

    void kill() {
        cluster.trace().add(() -> this + " is killed");
        process.ifPresent(running -> running.time().kill());
        process = Optional.empty();
    }

    void deliver(Consumer<SimControllerProcess> body) {
        process.ifPresent(running -> running.time().deliver(() -> body.accept(running)));
    }

    Optional<SimControllerProcess> process() {
        return process;
    }

    Optional<ClusterMap> map() {
        return process.flatMap(SimControllerProcess::map);
    }

    int address() {
        return address;
    }

    @Override
    public String toString() {
        return "c" + (address - SimCluster.FIRST_CONTROLLER);
    }
}
