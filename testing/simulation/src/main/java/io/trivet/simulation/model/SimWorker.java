package io.trivet.simulation.model;

import io.trivet.core.upgrade.Release;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.simulation.workload.CheckingListener;
import io.trivet.simulation.world.SimDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/** Models a worker's machine: a database that survives restarts, and the current process. */
public final class SimWorker {
    private final SimCluster cluster;
    private final int number;
    private final UUID identity;
    private final SimDatabase database;
    private final SimWallClock clock;
    private final List<SimDatabase.Snapshot> backups = new ArrayList<>();
    private Optional<SimWorkerProcess> process = Optional.empty();
    private Release installed = UpgradeWorkload.PREVIOUS;
    private boolean everUpgraded;
    private boolean retired;
    private boolean restored;

    SimWorker(SimCluster cluster, int number, UUID identity) {
        this.cluster = cluster;
        this.number = number;
        this.identity = identity;
        this.database = new SimDatabase(cluster.time(), identity);
        this.clock = cluster.newClock(cluster.random().below(20));
        database.onCommit((write, result) -> {
            cluster.trace().add(() -> this + " commits " + CheckingListener.describeCommit(write, result));
            cluster.digest().addCommit(number, write, result);
            if (write.clearRows()) {
                cluster.counters().wipes++;
            }
            cluster.invariants().onCommit(number, write, result);
        });
        database.onSettle(partition -> cluster.invariants().onSettled(number, partition, database.rows()));
    }

    /** Starts a new process. An existing process keeps running until it notices that it was replaced. */
    void start() {
        if (retired || locksDatabase() && isRunning()) {
            return;
        }
        cluster.trace().add(() -> this + " starts");
        SimScheduler time = new SimScheduler(cluster.time(), cluster.random().below(1_000), clock);
        process = Optional.of(
                new SimWorkerProcess(cluster, this, time, cluster.random().nextLong() | 1));
        process.get().start();
    }

    /** Some workers have {@code DATA_DIR}. They never have two processes, and confirm from memory (F11). */
    boolean locksDatabase() {
        return number % 3 == 2;
    }

    /** The next process runs this release. */
    void install(Release release) {
        installed = release;
        everUpgraded |= release.equals(UpgradeWorkload.NEXT);
    }

    boolean wasEverUpgraded() {
        return everUpgraded;
    }

    Release installed() {
        return installed;
    }

    void kill() {
        process.ifPresent(running -> {
            cluster.trace().add(() -> this + " is killed");
            running.kill();
        });
        process = Optional.empty();
    }

    void onProcessExit(SimWorkerProcess process) {
        if (this.process.filter(running -> running == process).isPresent()) {
            this.process = Optional.empty();
            cluster.time().schedule(20, this::startIfStopped);
        }
    }

    void startIfStopped() {
        if (!isRunning()) {
            start();
        }
    }

    /** Delivers a message to the current process, as soon as that process is not paused. */
    void deliver(Consumer<SimWorkerProcess> body) {
        process.ifPresent(running -> running.time().deliver(() -> body.accept(running)));
    }

    /** Retires this worker for good after a failed lineage check, and adds a worker with a new identity. */
    void startAsNew() {
        kill();
        if (!retired) {
            retired = true;
            cluster.addWorker();
        }
    }

    /** The worker must detect the restore at its next start. */
    void restore(SimDatabase.Snapshot backup) {
        kill();
        database.restore(backup);
        restored = true;
    }

    boolean wasRestored() {
        return restored;
    }

    boolean isRunning() {
        return process.isPresent();
    }

    public boolean isRetired() {
        return retired;
    }

    public Optional<SimWorkerProcess> process() {
        return process;
    }

    List<SimDatabase.Snapshot> backups() {
        return backups;
    }

    SimDatabase database() {
        return database;
    }

    UUID identity() {
        return identity;
    }

    int number() {
        return number;
    }

    /** Describes the worker for the report of a stuck run. */
    String describe() {
        return this
                + (retired ? " retired" : "")
                + process.map(running -> (running.time().isPaused() ? " paused" : "")
                                + (running.isServing() ? " serving" : " not serving")
                                + running.lanes().stream()
                                        .map(SimLane::describe)
                                        .toList())
                        .orElse(" not running");
    }

    @Override
    public String toString() {
        return "w" + number;
    }
}
