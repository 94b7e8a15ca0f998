package io.trivet.simulation.model;

import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.run.SeededRandom;
import java.util.Optional;

/** Runs one seed with a rolling upgrade. It needs the models, because all real nodes in a JVM have one release. */
public final class UpgradeSimulation {
    private static final int BOOTSTRAP_LIMIT_MILLIS = 20_000;
    private static final int SETTLE_MILLIS = 700;
    private static final int MAX_RUN_MILLIS = 120_000;

    private final SeededRandom random;
    private final RunProfile profile;
    private final SimCluster cluster;
    private final SimNemesis nemesis;
    private final UpgradeWorkload upgrade;

    private UpgradeSimulation(long seed, RunOptions options) {
        this.random = new SeededRandom(seed);
        RunProfile drawn = RunProfile.of(random, options.operations());
        this.profile = random.oneIn(3) ? drawn.withoutFaults() : drawn;
        this.cluster = new SimCluster(SimWorld.of(options), random.fork(), profile);
        this.nemesis = new SimNemesis(cluster, random.fork());
        this.upgrade = new UpgradeWorkload(cluster, random.fork());
    }

    public static RunResult run(long seed, RunOptions options) {
        UpgradeSimulation simulation = new UpgradeSimulation(seed, options);
        return simulation.cluster.run(seed, simulation.profile.kind().name(), options, simulation::run);
    }

    private Optional<String> run() {
        cluster.trace().add(profile::toString);
        cluster.start();
        if (profile.kind() == RunProfile.Kind.CONTROLLER_FAULTS) {
            nemesis.start();
        }
        cluster.runUntil(
                BOOTSTRAP_LIMIT_MILLIS, () -> cluster.gateways().stream().allMatch(SimGateway::isReady));
        if (profile.kind() != RunProfile.Kind.CONTROLLER_FAULTS) {
            nemesis.start();
        }
        upgrade.start();
        do {
            cluster.startClients(random);
            cluster.runUntil(MAX_RUN_MILLIS, cluster::areClientsDone);
        } while (cluster.areClientsDone() && !upgrade.isDone());
        nemesis.stop();
        cluster.runUntil(cluster.time().now() + SETTLE_MILLIS, () -> false);
        return cluster.invariants()
                .violation()
                .or(cluster::checkNoRequestFailedWithoutFaults)
                .or(cluster::checkKeysReadable)
                .or(this::checkReplicasConverge)
                .or(cluster::checkHistory);
    }

    private Optional<String> checkReplicasConverge() {
        ReplicaConvergence convergence = new ReplicaConvergence(cluster);
        cluster.runUntil(cluster.time().now() + 10_000, convergence::poll);
        return cluster.invariants().violation().or(convergence::difference);
    }
}
