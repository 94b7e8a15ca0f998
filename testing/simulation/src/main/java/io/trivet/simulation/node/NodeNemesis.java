package io.trivet.simulation.node;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.RunTimes;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.world.SimDatabase;
import io.trivet.simulation.world.SimNodeRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Injects faults into the nodes, and sends an operator's commands. */
public final class NodeNemesis {
    private static final int MAX_WORKERS = 6;
    private static final int SETTLE_MILLIS = 3_000;

    /** Long enough for another leader to take over and write, if the time limits are short. */
    private static final int FAILOVER_MILLIS = 300;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final RunProfile.Kind kind;
    private final RunTimes.FaultPace pace;
    private final Map<SimNode, SimDatabase.Snapshot> backups = new HashMap<>();
    private long faultsEndAt = -SETTLE_MILLIS;

    public NodeNemesis(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
        this.kind = cluster.profile().kind();
        this.pace = cluster.profile().times().faults();
    }

    /** Call this in a healthy cluster. From then on, one worker may lose its disk, which every quorum survives. */
    public void backUp() {
        cluster.workers()
                .forEach(worker ->
                        backups.put(worker, worker.database().orElseThrow().snapshot()));
    }

    /** Injects overlapping faults until the cluster is healed. Many hit while a new map spreads. */
    public void start() {
        RunProfile.Faults faults = cluster.profile().faults();
        cluster.onNewMap(first -> {
            if (!cluster.isPaused() && random.oneIn(pace.newMapOdds())) {
                SimNode victim = random.oneIn(2) ? first : pickVictim();
                cluster.time().schedule(random.below(random.oneIn(2) ? 12 : 1_000), () -> injectAny(victim));
            }
        });
        repeat(pace.intervalFactor() * faults.faultIntervalMillis(), () -> injectAny(pickVictim()));
        repeat(
                5 * faults.faultIntervalMillis(),
                () -> backups.computeIfPresent(pickVictim(), NodeNemesis::backUpAgain));
        if (faults.forcedElections()) {
            repeat(kind == RunProfile.Kind.FAILOVERS ? 60 : 250, () -> inject(Fault.ELECTION, pickVictim()));
        }
        if (faults.changeIntervalMillis() > 0 && cluster.profile().hasRealControllers()) {
            repeat(faults.changeIntervalMillis(), this::changeReplicas);
        }
        if (kind == RunProfile.Kind.REJOIN) {
            repeat(3_000, this::stopWorkerForLong);
        }
    }

    /** A backup that is almost current is the hardest one to detect. */
    private static SimDatabase.Snapshot backUpAgain(SimNode worker, SimDatabase.Snapshot earlier) {
        return worker.database().orElseThrow().snapshot();
    }

    void keepFillingDisks() {
        repeat(30, () -> inject(Fault.FILL_DISK, pickVictim()));
    }

    private void repeat(int meanMillis, Runnable fault) {
        cluster.time().schedule(random.between(1, 2 * meanMillis), () -> {
            if (!cluster.isHealed()) {
                if (!cluster.isPaused()) {
                    fault.run();
                }
                repeat(meanMillis, fault);
            }
        });
    }

    private SimNode pickVictim() {
        boolean mayBeController = switch (kind) {
            case HEALING, GENERAL, CONTROLLER_FAULTS -> true;
            default -> false;
        };
        return random.pick(mayBeController ? cluster.nodes() : cluster.workers());
    }

    private void injectAny(SimNode node) {
        inject(Fault.draw(kind, random), node);
    }

    /** The worker is replaced meanwhile, and tombstones are purged. */
    private void stopWorkerForLong() {
        if (cluster.workers().stream().allMatch(worker -> worker.time().isAlive())) {
            pickVictim().kill(random.between(600, 4_000));
        }
    }

    /** Drains a replica, which may be joining, and ends earlier drains. So changes start, turn and are aborted. */
    private void changeReplicas() {
        cluster.invariants().newestMap().ifPresent(map -> {
            WorkerSet replicas = map.config(random.between(
                            ClusterMap.MAP_PARTITION, map.partitions().size() - 1))
                    .replicas();
            SimNodeProcess gateway = cluster.pickGateway(random).process();
            map.workers().stream()
                    .filter(worker -> worker.state() == WorkerInfo.State.DRAINING && !random.oneIn(4))
                    .forEach(worker -> gateway.send(new AdminCommand.Undrain(worker.number())));
            gateway.send(new AdminCommand.Drain(replicas.get(random.below(replicas.size()))));
        });
    }

    /** Ends pauses and stalls at once. New connections to the databases no longer stall. */
    public void stop() {
        cluster.heal();
        for (SimNode node : cluster.nodes()) {
            node.time().resume();
            node.database().ifPresent(SimDatabase::heal);
            node.process().breakConnections();
        }
    }

    boolean haveFaultsEnded() {
        return cluster.time().now() > faultsEndAt;
    }

    boolean isQuiet() {
        return cluster.time().now() > faultsEndAt + SETTLE_MILLIS;
    }

    void inject(Fault fault, SimNode node) {
        if (!cluster.isHealed()) {
            injectEvenIfHealed(fault, node);
        }
    }

    void injectEvenIfHealed(Fault fault, SimNode node) {
        if (!node.time().isAlive()) {
            return;
        }
        int millis = (random.oneIn(pace.longOdds()) ? pace.longer() : pace.usual()).draw(random);
        int partition = random.below(cluster.profile().shape().partitions());
        faultsEndAt = Math.max(faultsEndAt, cluster.time().now() + millis);
        cluster.trace().add(() -> "fault: " + fault + " at " + node + " for " + millis + " ms");
        switch (fault) {
            case PAUSE -> node.time().pause(cluster.time().now() + millis);
            case STUTTER -> stutter(node.time(), millis, random.between(150, 400));
            case KILL -> node.kill(millis);
            case LEAVE -> node.process().leave(() -> node.kill(millis));
            case STOP -> node.process().stopLanes(() -> node.kill(millis));
            case STALL_DATABASE -> node.database().ifPresent(database -> database.stall(millis));
            case RESTART_DATABASE -> node.database().ifPresent(database -> database.restart(millis));
            case BREAK_CONNECTIONS -> node.process().breakConnections();
            case FAIL_COMMIT -> node.process().failNextCommit();
            case CUT -> cut(node, List.of(random.pick(cluster.nodes())), millis);
            case ISOLATE -> cut(node, cluster.nodes(), millis);
            case CUT_FROM_WORKERS -> cut(node, cluster.workers(), millis + FAILOVER_MILLIS);
            case LOSE_DISK -> loseDisk(node, millis);
            case FILL_DISK -> fillDisk(node, millis);
            case POWER_LOSS -> cluster.nodes().forEach(each -> each.kill(random.below(millis)));
            case ADD_WORKER -> addWorker();
            case DRAIN -> node.number().map(AdminCommand.Drain::new).ifPresent(node.process()::send);
            case UNDRAIN -> node.number().map(AdminCommand.Undrain::new).ifPresent(node.process()::send);
            case REBALANCE -> node.process().send(new AdminCommand.Rebalance());
            case SECOND_PROCESS -> startSecondProcess(node, millis);
            case ELECTION -> node.process().lead(partition);
            case HANDOVER -> node.process().handOver(partition, random.pick(cluster.workers()));
        }
    }

    private void fillDisk(SimNode node, int millis) {
        cluster.versions().expectExhaustedDisks();
        node.process().fillDisk(random.pick(List.of(DiskLevel.values())), millis);
    }

    private void startSecondProcess(SimNode node, int pauseMillis) {
        node.time().pause(cluster.time().now() + pauseMillis);
        cluster.time().schedule(random.below(100), node::startSecondProcess);
    }

    /** The process runs only for a moment of each period. */
    private void stutter(SimScheduler process, int millis, int periodMillis) {
        for (int start = 0; start < millis; start += periodMillis) {
            cluster.time().schedule(start, () -> process.pause(cluster.time().now() + periodMillis - 2));
        }
    }

    private void cut(SimNode node, List<SimNode> others, int millis) {
        boolean mute = !random.oneIn(4);
        boolean deaf = !mute || !random.oneIn(3);
        for (SimNode other : others) {
            cluster.bus().cut(node.index(), other.index(), mute ? millis : 0);
            cluster.bus().cut(other.index(), node.index(), deaf ? millis : 0);
        }
    }

    private void addWorker() {
        if (cluster.workers().size() < MAX_WORKERS) {
            cluster.addNode(true);
        }
    }

    /** Damage and a lost worker together can leave a key in doubt until an operator decides. */
    private void loseDisk(SimNode node, int millis) {
        if (!cluster.invariants().damage().isAllRepaired()) {
            return;
        }
        Optional.ofNullable(backups.get(node)).ifPresent(backup -> {
            backups.clear();
            if (cluster.workers().size() > 3 && random.oneIn(3)) {
                cluster.destroy(node);
                return;
            }
            node.kill(millis);
            if (random.oneIn(2) && allRememberLaterCommits(node, backup.node())) {
                node.restore(backup);
            } else {
                node.replaceDisk();
            }
        });
    }

    /** Otherwise the lineage check does not promise to detect the restore. */
    private boolean allRememberLaterCommits(SimNode node, SimNodeRow backup) {
        return cluster.workers().stream()
                .filter(other -> other != node)
                .map(other -> other.database().orElseThrow().node().seenLineages.get(backup.identity))
                .allMatch(seen -> seen != null && seen.commitCount() > backup.commits);
    }
}
