package io.trivet.simulation.node;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.RestoredDatabaseCheck;
import io.trivet.core.link.LinkRequestClient;
import io.trivet.core.listing.ListingTransport;
import io.trivet.core.routing.Gateway;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.membership.ProcessExit;
import io.trivet.settings.Configuration;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.CheckingListener;
import io.trivet.simulation.workload.ClientGateway;
import io.trivet.simulation.workload.SimAnswers;
import io.trivet.simulation.workload.WorkerRows;
import io.trivet.simulation.world.SimDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The machine of one node: its settings, its current process, and its database if it is a worker. */
public final class SimNode implements ClientGateway {
    private final NodeCluster cluster;
    private final SeededRandom random;
    private final int index;
    private final String name;
    private final Configuration configuration;
    private final SimWallClock clock;
    private final List<SimNodeProcess> replacedProcesses = new ArrayList<>();
    private Optional<SimDatabase> database = Optional.empty();
    private SimNodeProcess process;
    private Runnable onStart = () -> {};
    private Release release = UpgradeWorkload.PREVIOUS;
    private boolean hadNextRelease;
    private boolean restored;
    private boolean damaged;
    private boolean crashesBeforeSettingAside;
    private boolean keepsDamagedDatabase;

    /** The identities of the workers that existed at the restore. Only they remember the lost commits. */
    private List<UUID> witnesses = List.of();

    SimNode(NodeCluster cluster, SeededRandom random, int index, boolean isWorker) {
        this.cluster = cluster;
        this.random = random;
        this.index = index;
        this.name = (isWorker ? "w" : "c") + index;
        this.configuration = cluster.settings().configure(name, index);
        this.clock = new SimWallClock(cluster.clockError() + random.below(SimAnswers.CLOCK_SKEW_MILLIS), 0);
        if (isWorker) {
            replaceDisk();
        }
        start();
    }

    private void start() {
        cluster.trace().add(() -> name + " starts");
        process = new SimNodeProcess(cluster, this, random.fork());
        onStart.run();
    }

    /** Runs the task now, and again for each new process. */
    public void runOnEachStart(Runnable task) {
        onStart = task;
        task.run();
    }

    /** The next process runs this release. A running process is killed. */
    void install(Release installed) {
        cluster.trace().add(() -> name + " gets " + installed);
        release = installed;
        hadNextRelease |= installed.equals(UpgradeWorkload.NEXT);
        restart();
    }

    Release release() {
        return release;
    }

    boolean hadNextRelease() {
        return hadNextRelease;
    }

    /** The first process keeps running until it notices that it was replaced. */
    void startSecondProcess() {
        if (time().isAlive() && database.isPresent() && !locksDatabase()) {
            replacedProcesses.add(process);
            start();
        }
    }

    /**
     * Some workers have {@code DATA_DIR}. They never have two processes, and confirm from memory
     * (rule check-fence-before-confirming).
     */
    boolean locksDatabase() {
        return index % 3 == 2;
    }

    /** A supervisor starts the node again after this time. */
    void kill(int millis) {
        if (time().isAlive()) {
            process.kill();
            cluster.time().schedule(millis, this::start);
        }
    }

    @Override
    public void restart() {
        kill(cluster.profile().times().restartMillis());
    }

    /**
     * Only an old release, a second process, a restored database or damage is a reason to exit. The operator upgrades
     * an old node, refills a restored worker, and repairs a damaged database, so that two of them lose no write.
     */
    void onExit(SimNodeProcess exiting, int code, String reason) {
        cluster.trace().add(() -> name + " exits: " + reason);
        if (exiting != process) {
            exiting.kill();
            return;
        }
        restart();
        if (reason.contains(UpgradeWorkload.PREVIOUS.toString())) {
            cluster.counters().misfits++;
            install(UpgradeWorkload.NEXT);
        } else if (restored) {
            replaceDisk();
        } else if (damaged || keepsDamagedDatabase && code == ProcessExit.RESTART) {
            damaged = false;
        } else if (replacedProcesses.isEmpty() || !reason.contains(RestoredDatabaseCheck.SECOND_PROCESS)) {
            cluster.invariants().report(name + " has exited with code " + code + ": " + reason);
        }
    }

    /** The worker notices the damage when it next connects. */
    void damageDatabase() {
        cluster.trace().add(() -> "the database of " + name + " is damaged");
        damaged = true;
        process.breakConnections();
    }

    boolean isDamaged() {
        return damaged;
    }

    void crashBeforeSettingAside() {
        crashesBeforeSettingAside = true;
    }

    /** After a crash, the damage may stay hidden, so that the worker serves again. */
    void setDatabaseAside() {
        if (crashesBeforeSettingAside) {
            cluster.trace().add(() -> name + " crashes before it sets its database aside");
            crashesBeforeSettingAside = false;
            damaged = random.oneIn(2);
            restart();
            return;
        }
        DamagedWorkers.checkSettingAside(cluster, this);
        replaceDisk();
        damaged = false;
        keepsDamagedDatabase = true;
    }

    boolean keepsDamagedDatabase() {
        return keepsDamagedDatabase;
    }

    void deleteDamagedDatabase() {
        keepsDamagedDatabase = false;
    }

    void replaceDisk() {
        // No later process would fence these, so they would serve from the old disk for ever.
        replacedProcesses.stream().filter(old -> old.time().isAlive()).forEach(SimNodeProcess::kill);
        SimDatabase empty = new SimDatabase(cluster.time(), new UUID(random.nextLong(), random.nextLong()));
        empty.onCommit((write, result) -> onCommit(empty, write, result));
        empty.onSettle(partition -> cluster.invariants().onSettled(numberOf(empty), partition, empty.rows()));
        database = Optional.of(empty);
        restored = false;
    }

    void restore(SimDatabase.Snapshot backup) {
        cluster.counters().restored++;
        database.orElseThrow().restore(backup);
        restored = true;
        witnesses = cluster.workers().stream().map(SimNode::identity).toList();
    }

    /**
     * A known limit: the lineage check can miss a restore once newer workers alone suffice to answer it. No invariant
     * would hold after that, so the operator refills the worker first.
     */
    void refillIfUndetectable(ClusterMap map) {
        if (restored && newWorkersCanApprove(map)) {
            cluster.trace().add(() -> name + " is refilled, because its restore has become undetectable");
            cluster.counters().undetectableRestores++;
            restart();
            replaceDisk();
        }
    }

    private boolean newWorkersCanApprove(ClusterMap map) {
        List<UUID> asked = map.workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED)
                .filter(worker -> map.workersWithReplicas().contains(worker.number()))
                .map(WorkerInfo::identity)
                .filter(other -> !other.equals(identity()))
                .toList();
        long newWorkers =
                asked.stream().filter(other -> !witnesses.contains(other)).count();
        return 2 * newWorkers >= asked.size();
    }

    UUID identity() {
        return database.orElseThrow().node().identity;
    }

    /**
     * Invariant 14: a restored database stores nothing more.
     *
     * <p>Invariant 15: a map voter enters an epoch only after it has saved a map that names the epoch.
     */
    private void onCommit(SimDatabase target, ReplicaStorage.Write write, ReplicaStorage.CommitResult result) {
        cluster.trace().add(() -> name + " commits " + CheckingListener.describeCommit(write, result));
        cluster.digest().addCommit(index, write, result);
        if (write.clearRows()) {
            cluster.counters().wipes++;
        }
        cluster.numberOf(target).ifPresent(number -> cluster.disks().onCommit(number, write, result));
        int savedEpoch = target.node().map.map(map -> map.mapVoters().epoch()).orElse(0);
        if (restored) {
            cluster.invariants().report("invariant 14: " + name + " serves from a restored database");
        } else if (write.partition() != ClusterMap.MAP_PARTITION) {
            cluster.invariants().onCommit(numberOf(target), write, result);
        } else if (cluster.hasMapQuorum()
                && write.acceptorState()
                        .filter(state -> state.promised().epoch() > savedEpoch)
                        .isPresent()) {
            cluster.invariants().report("invariant 15: " + name + " has entered an epoch of p-1 without its map");
        }
    }

    private int numberOf(SimDatabase own) {
        return cluster.numberOf(own).orElseThrow();
    }

    /** Returns the worker's number in the newest map. */
    Optional<Integer> number() {
        return database.flatMap(cluster::numberOf);
    }

    WorkerRows rows() {
        return new WorkerRows(name, number(), database.orElseThrow().rows());
    }

    int index() {
        return index;
    }

    boolean isRestored() {
        return restored;
    }

    SimWallClock clock() {
        return clock;
    }

    Configuration configuration() {
        return configuration;
    }

    Optional<SimDatabase> database() {
        return database;
    }

    SimNodeProcess process() {
        return process;
    }

    @Override
    public SimScheduler time() {
        return process.time();
    }

    @Override
    public Gateway gateway() {
        return process.gateway();
    }

    @Override
    public ListingTransport listingTransport() {
        return process.leaders();
    }

    public LinkRequestClient linkRequests() {
        return process.leaders();
    }

    /** Whether the node runs, and knows where to send a request. */
    public boolean canRoute() {
        return time().isAlive() && process.hasMap();
    }

    @Override
    public String toString() {
        return name;
    }
}
