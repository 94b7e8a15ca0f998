package io.trivet.simulation.node;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.upgrade.Release;
import io.trivet.simulation.run.SeededRandom;
import java.util.Comparator;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * An operator upgrades all nodes under load, rolls some back, upgrades these again and finalizes. The operator also
 * tries to finalize too early, and to roll back too late.
 *
 * @param stepMillis how long the operator waits for a node to leave or to return
 */
record UpgradeWorkload(NodeCluster cluster, SeededRandom random, int stepMillis) {
    static final Release PREVIOUS = Release.OWN;
    static final Release NEXT = new Release("next", PREVIOUS.highest(), PREVIOUS.highest() + 1);

    /** A command with a longer timeout could still be retried when the last node is back, and would then succeed. */
    private static final int COMMAND_MILLIS = 200;

    private static final int INSTALL_MILLIS = 800;
    private static final int FINALIZE_MILLIS = 15_000;

    /** Checks rule finalize-only-with-all-nodes. Call this for each new map, before the cluster knows it. */
    static void checkFinalization(NodeCluster cluster, ClusterMap map) {
        if (map.clusterVersion() < NEXT.highest() || cluster.map().clusterVersion() == NEXT.highest()) {
            return;
        }
        map.workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED)
                .flatMap(worker -> cluster.worker(worker.number()).stream())
                .filter(worker -> !worker.hadNextRelease())
                .forEach(worker -> cluster.invariants()
                        .report("rule finalize-only-with-all-nodes: a finalization shuts out " + worker));
    }

    void run() {
        install(NEXT, node -> true);
        install(PREVIOUS, node -> random.oneIn(2));
        install(NEXT, UpgradeWorkload::isOld);
        awaitUnderLoad(FINALIZE_MILLIS, () -> {
            // A fault may have added a worker.
            cluster.nodes().stream().filter(UpgradeWorkload::isOld).forEach(node -> node.install(NEXT));
            tryToFinalize();
            return isFinalized();
        });
        cluster.counters().upgrades += isFinalized() ? 1 : 0;
    }

    private static boolean isOld(SimNode node) {
        return node.release().equals(PREVIOUS);
    }

    /** The controllers come first, because only an absent worker prevents an early finalization. */
    private void install(Release release, Predicate<SimNode> selected) {
        cluster.nodes().stream()
                .filter(selected)
                .sorted(Comparator.comparing(node -> node.database().isPresent()))
                .toList()
                .forEach(node -> restartWith(release, node));
    }

    private void restartWith(Release release, SimNode node) {
        cluster.avoid(node);
        cluster.await(stepMillis, cluster::areClientsDone);
        tryToFinalizeEarly(release);
        int absentMillis = random.oneIn(4) ? random.below(4_000) : 0;
        stop(node, absentMillis + INSTALL_MILLIS);
        sleep(absentMillis);
        tryToFinalizeEarly(release);
        sleep(COMMAND_MILLIS);
        node.install(release);
        awaitUnderLoad(stepMillis, () -> node.process().isReady());
    }

    /** Kills the node if it does not leave in time. */
    private void stop(SimNode node, int millis) {
        SimNodeProcess running = node.process();
        awaitUnderLoad(stepMillis, () -> {
            running.leave(() -> node.kill(millis));
            return !running.time().isAlive();
        });
        node.kill(millis);
    }

    /** One node has yet to get the next release, so the active controller must refuse. */
    private void tryToFinalizeEarly(Release installing) {
        if (installing.equals(NEXT)) {
            tryToFinalize();
        }
    }

    private void tryToFinalize() {
        cluster.pickGateway(random).process().send(new AdminCommand.FinalizeUpgrade(), COMMAND_MILLIS);
    }

    private boolean isFinalized() {
        return cluster.map().clusterVersion() == NEXT.highest();
    }

    /** Call this after a run without faults. */
    void checkFinalized() {
        if (!isFinalized() || cluster.counters().misfits > 0) {
            cluster.invariants().report("the finalization has failed, or a node was refused before it");
        }
    }

    /**
     * These nodes get the next release only if they exit (rule exit-on-unsupported-version), and the cluster cannot
     * heal without them.
     */
    void rollBackTooLate() {
        random.pick(cluster.workers()).install(PREVIOUS);
        cluster.nodes().stream()
                .filter(node -> node.database().isEmpty())
                .findFirst()
                .ifPresent(controller -> controller.install(PREVIOUS));
    }

    private void awaitUnderLoad(int maxMillis, BooleanSupplier done) {
        cluster.await(maxMillis, () -> {
            if (cluster.areClientsDone()) {
                cluster.startClients(random);
            }
            return done.getAsBoolean();
        });
    }

    private void sleep(int millis) {
        cluster.runUntil(cluster.time().now() + millis, () -> false);
    }
}
