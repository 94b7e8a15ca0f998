package io.trivet.simulation.node;

import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.run.SeededRandom;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs one seed: starts a cluster, injects faults under load, heals it and checks the result. The time limits are
 * short, so that many elections, repairs and purges fit into one run.
 */
public final class Simulation {
    public static final int SEEDS_PER_RUN_WITH_BURSTS = 5;
    public static final int SEEDS_PER_RUN_OF_LISTS = 7;

    private static final int BOOTSTRAP_LIMIT_MILLIS = 20_000;
    private static final int SETTLE_MILLIS = 700;
    private static final int MAX_RUN_MILLIS = 120_000;
    private static final int SCRUB_MILLIS = 120_000;
    private static final int SEEDS_PER_SLOW_RUN = 16;

    private static final int SEEDS_PER_DAMAGED_RUN = 4;
    private static final int SEEDS_PER_RUN_WITH_FULL_DISKS = 11;

    private final long seed;
    private final SeededRandom random;
    private final RunProfile profile;
    private final NodeCluster cluster;
    private final NodeNemesis nemesis;
    private final Workloads workloads;
    private final Optional<WrongClocks> wrongClocks;

    private Simulation(long seed, RunOptions options) {
        this.seed = seed;
        this.random = new SeededRandom(seed);
        RunProfile drawn = seed % SEEDS_PER_RUN_OF_LISTS == 0
                ? RunProfile.ofLists(random, options.operations())
                : RunProfile.of(random, options.operations());
        if (Math.floorMod(seed, SEEDS_PER_SLOW_RUN) == SEEDS_PER_SLOW_RUN - 1) {
            drawn = drawn.slowed();
        }
        this.profile = options.watched() && drawn.canCheckExpiry() ? drawn.withRareSweeps() : drawn;
        SeededRandom burstRandom = new SeededRandom(~seed);
        boolean hasBursts = seed % SEEDS_PER_RUN_WITH_BURSTS == 0 && profile.hasFaults();
        SmallLimits limits = hasBursts ? SmallLimits.draw(profile, burstRandom) : SmallLimits.NONE;
        this.cluster = new NodeCluster(new VirtualTime(), random.fork(), profile, options, limits);
        this.nemesis = new NodeNemesis(cluster, random.fork());
        this.workloads = new Workloads(cluster, random.fork(), options, burstRandom);
        this.wrongClocks = WrongClocks.forSeed(seed, options, cluster);
    }

    public static RunResult run(long seed, RunOptions options) {
        Simulation simulation = new Simulation(seed, options);
        return simulation.cluster.run(seed, simulation.profile.kind().name(), options, simulation::run);
    }

    private Optional<String> run() {
        cluster.start();
        RandomController controller = new RandomController(cluster, random.fork());
        if (!profile.hasRealControllers()) {
            controller.start();
        }
        boolean hasEarlyFaults = profile.kind() == RunProfile.Kind.CONTROLLER_FAULTS;
        if (hasEarlyFaults) {
            nemesis.start();
        }
        cluster.await((long) profile.slowdown() * BOOTSTRAP_LIMIT_MILLIS, cluster::areGatewaysReady);
        if (!hasEarlyFaults && profile.hasFaults()) {
            nemesis.backUp();
            nemesis.start();
        }
        if (!profile.hasRealControllers()) {
            controller.keepChangingReplicas();
        }
        workloads.start();
        wrongClocks.ifPresent(WrongClocks::start);
        if (seed % SEEDS_PER_RUN_WITH_FULL_DISKS == 0 && profile.hasFaults()) {
            nemesis.keepFillingDisks();
        }
        if (Math.floorMod(seed, SEEDS_PER_DAMAGED_RUN) == 1 && profile.hasFaults()) {
            workloads.addDamage();
        }
        cluster.startClients(random);
        workloads.runClients((long) profile.slowdown() * MAX_RUN_MILLIS, nemesis);
        nemesis.stop();
        cluster.runUntil(cluster.time().now() + SETTLE_MILLIS, () -> false);
        return checkResult();
    }

    private Optional<String> checkResult() {
        workloads.awaitLostRequests();
        cluster.await(BOOTSTRAP_LIMIT_MILLIS, cluster::areGatewaysReady);
        return cluster.invariants()
                .violation()
                .or(cluster::checkNoRequestFailedWithoutFaults)
                .or(this::checkIntentsEnd)
                .or(cluster::checkKeysReadable)
                .or(workloads::check)
                .or(this::checkReplicasConverge)
                .or(this::checkIntentsEnd)
                .or(cluster::checkHistory)
                .or(() -> wrongClocks.flatMap(WrongClocks::checkRecovery))
                .or(workloads::checkWatchesOnHealedCluster)
                .or(() -> workloads.checkRest(nemesis));
    }

    /** This check comes before the final reads, because a read would make a leader notice a forgotten intent. */
    private Optional<String> checkIntentsEnd() {
        return awaitEnd(() ->
                cluster.invariants().anyIntent().map(intent -> "stuck: an intent remains after healing: " + intent));
    }

    private Optional<String> checkReplicasConverge() {
        HealingCheck healing = new HealingCheck(cluster);
        Supplier<Optional<String>> problem =
                () -> healing.differingReplicas().map(rows -> "replicas did not converge: " + rows);
        if (awaitEnd(problem).isPresent()
                && healing.differingReplicas(row -> !row.isTombstone()).isEmpty()) {
            // A replica that has missed a purge keeps its tombstone until the scrub finds it.
            cluster.await(SCRUB_MILLIS, () -> problem.get().isEmpty());
        }
        return cluster.invariants().violation().or(problem);
    }

    /** Only the scrub finds some damage, and it rests for seconds between two pages. */
    private Optional<String> awaitEnd(Supplier<Optional<String>> problem) {
        cluster.await(
                cluster.invariants().damage().isAllRepaired() ? 20_000 : SCRUB_MILLIS,
                () -> problem.get().isEmpty());
        return cluster.invariants().violation().or(problem);
    }
}
