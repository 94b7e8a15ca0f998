package io.trivet.simulation.node;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.run.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Runs one seed with the real time limits. After the faults, the cluster must heal by itself. */
public final class HealingSimulation {
    /** A cluster may wait for the default of {@code REPLACE_AFTER}, which is half of this. */
    private static final long HEALING_LIMIT_MILLIS = 600_000;

    /** Only the scrub finds some damage, and it rests this long after a slow page. */
    private static final long SCRUB_PAUSE_MILLIS =
            ConsensusSettings.DEFAULT.times().maintenance().scrubs().maxMillis();

    /** A known limit: a process counts as slow only after this time, so it can fail requests until then (seed 619). */
    private static final long WARM_UP_MILLIS = 30_000;

    private static final int SINGLE_FAULTS = 3;
    private static final int SEEDS_PER_LONG_OUTAGE = 25;
    private static final int SEEDS_PER_REFILL = 25;
    private static final int SEEDS_PER_ROLLING_RESTART = 25;
    private static final int REFILL_ROUNDS = 3;

    /** An upgrade starts the clients again and again, and waits for them before it stops a node. */
    private static final int UPGRADE_ROUNDS = 10;

    private enum Kind {
        /** Faults overlap. */
        MANY_FAULTS,
        /** Faults start before the bootstrap. */
        EARLY_FAULTS,
        /** Each fault hits a healthy cluster, so no request to another node may fail. */
        SINGLE_FAULTS,
        /** A worker returns after it has missed many writes. */
        LONG_OUTAGE,
        /** A damaged worker refills itself. Then two workers at a time are damaged. */
        REFILLS,
        /** Two workers lose their disks, and an operator recovers the cluster. */
        RECOVERY,
        /** An upgrade and its rollback are the only disturbance, so no request to another node may fail. */
        UPGRADE,
        /** The same steps meet overlapping faults. */
        UPGRADE_WITH_FAULTS
    }

    private final SeededRandom random;
    private final Kind kind;
    private final boolean isUpgrade;
    private final boolean endsWithRollingRestart;
    private final NodeCluster cluster;
    private final NodeNemesis nemesis;
    private final Workloads workloads;

    private HealingSimulation(long seed, RunOptions options) {
        this.random = new SeededRandom(seed);
        this.isUpgrade = options.upgrades();
        this.kind = drawKind(seed);
        this.endsWithRollingRestart = seed % SEEDS_PER_ROLLING_RESTART == 4;
        int rounds = switch (kind) {
            case SINGLE_FAULTS -> SINGLE_FAULTS;
            case REFILLS -> REFILL_ROUNDS;
            case UPGRADE, UPGRADE_WITH_FAULTS -> UPGRADE_ROUNDS;
            default -> 1;
        };
        RunProfile profile = RunProfile.ofHealing(random, options.operations() / rounds);
        // An upgrade takes a minute or more, which is too long for the checks of the other workloads.
        RunOptions drawnOptions = isUpgrade ? options : drawWorkloads(options);
        SeededRandom burstRandom = new SeededRandom(~seed);
        boolean hasBursts = (kind == Kind.MANY_FAULTS || kind == Kind.EARLY_FAULTS) && burstRandom.oneIn(2);
        SmallLimits limits = hasBursts ? SmallLimits.draw(profile, burstRandom) : SmallLimits.NONE;
        this.cluster = new NodeCluster(new VirtualTime(), random.fork(), profile, drawnOptions, limits);
        this.workloads = new Workloads(cluster, random.fork(), drawnOptions, burstRandom);
        this.nemesis = new NodeNemesis(cluster, random.fork());
    }

    private Kind drawKind(long seed) {
        if (isUpgrade) {
            return random.oneIn(3) ? Kind.UPGRADE : Kind.UPGRADE_WITH_FAULTS;
        }
        Kind drawn = random.oneIn(16)
                ? Kind.RECOVERY
                : random.pick(List.of(Kind.MANY_FAULTS, Kind.MANY_FAULTS, Kind.EARLY_FAULTS, Kind.SINGLE_FAULTS));
        Kind usual = seed % SEEDS_PER_REFILL == 2 ? Kind.REFILLS : drawn;
        return seed % SEEDS_PER_LONG_OUTAGE == 0 ? Kind.LONG_OUTAGE : usual;
    }

    /** Every second run has transactions. Watches, backups and histories join at random. */
    private RunOptions drawWorkloads(RunOptions given) {
        boolean transactions = random.oneIn(2);
        // The check of histories would not know the writes of a long outage.
        boolean undo = transactions && random.oneIn(2) && kind != Kind.LONG_OUTAGE;
        boolean watched = random.oneIn(3);
        boolean backedUp = random.oneIn(3);
        return new RunOptions(
                given.operations(),
                watched,
                backedUp,
                transactions,
                undo,
                false,
                false,
                true,
                given.traced(),
                given.digested());
    }

    public static RunResult run(long seed, RunOptions options) {
        HealingSimulation simulation = new HealingSimulation(seed, options);
        return simulation.cluster.run(seed, simulation.kind.name(), options, simulation::run);
    }

    private Optional<String> run() {
        cluster.start();
        if (kind != Kind.EARLY_FAULTS) {
            awaitHealing();
            nemesis.backUp();
        }
        workloads.start();
        switch (kind) {
            case SINGLE_FAULTS -> IntStream.range(0, SINGLE_FAULTS).forEach(round -> runSingleFault());
            case LONG_OUTAGE -> {
                runClients();
                new LongOutage(cluster).run();
            }
            case REFILLS -> runRefills();
            case RECOVERY -> runRecovery();
            case UPGRADE -> runUpgrade();
            case UPGRADE_WITH_FAULTS -> runUpgradeWithFaults();
            default -> {
                nemesis.start();
                if (random.oneIn(2)) {
                    workloads.addDamage();
                }
                runClients();
            }
        }
        cluster.heal();
        // This comes before the final reads, because they would elect leaders and end intents.
        awaitHealing();
        if (endsWithRollingRestart) {
            new RollingRestart(cluster, this::awaitHealing).run();
        }
        // The check after a load would take longer than the whole upgrade.
        return cluster.invariants()
                .violation()
                .or(cluster::checkKeysReadable)
                .or(workloads::check)
                .or(cluster::checkHistory)
                .or(() -> isUpgrade ? Optional.empty() : workloads.checkRest(nemesis));
    }

    private void runClients() {
        cluster.startClients(random);
        cluster.runUntil(Long.MAX_VALUE, cluster::areClientsDone);
    }

    private void runSingleFault() {
        SimNode victim = random.pick(cluster.nodes());
        Fault fault = random.pick(Fault.HARMLESS_ALONE);
        if (fault == Fault.STUTTER) {
            cluster.runUntil(cluster.time().now() + WARM_UP_MILLIS, () -> false);
        }
        cluster.avoid(victim);
        cluster.time().schedule(random.below(500), () -> nemesis.inject(fault, victim));
        runClients();
        checkNoRequestFailed(fault + " at " + victim);
        awaitHealing();
    }

    private void checkNoRequestFailed(String fault) {
        RunCounters counters = cluster.counters();
        if (counters.failed + counters.failedLists + counters.unknown + counters.retried > 0) {
            cluster.invariants().report("a request has failed, although the only fault was " + fault);
        }
    }

    private void runUpgrade() {
        UpgradeWorkload upgrade = new UpgradeWorkload(cluster, random, 30_000);
        upgrade.run();
        cluster.runUntil(Long.MAX_VALUE, cluster::areClientsDone);
        checkNoRequestFailed("an upgrade");
        upgrade.checkFinalized();
        upgrade.rollBackTooLate();
    }

    /** The operator hardly waits, because a fault may last. */
    private void runUpgradeWithFaults() {
        UpgradeWorkload upgrade = new UpgradeWorkload(cluster, random, 1_500);
        nemesis.start();
        upgrade.run();
        upgrade.rollBackTooLate();
        cluster.runUntil(Long.MAX_VALUE, cluster::areClientsDone);
    }

    private void runRefills() {
        SimNode victim = random.pick(cluster.workers());
        cluster.avoid(victim);
        cluster.time().schedule(random.below(500), victim::damageDatabase);
        runClients();
        checkNoRequestFailed("damage at " + victim);
        // The clients may be done before the damage.
        cluster.runUntil(cluster.time().now() + 500, () -> false);
        awaitEndOfDamage();
        if (!victim.keepsDamagedDatabase()) {
            cluster.invariants().report(victim + " has not refilled itself, although all other workers were healthy");
        }
        DamagedWorkers pair = new DamagedWorkers(cluster, random);
        pair.damageTwoAtOnce();
        awaitEndOfDamage();
        pair.damageTwoAmidFaults();
        awaitEndOfDamage();
    }

    private void awaitEndOfDamage() {
        cluster.await(HEALING_LIMIT_MILLIS, () -> cluster.workers().stream().noneMatch(SimNode::isDamaged));
        awaitHealing();
    }

    /** All replicas have every write by then, so the recovery must lose nothing. */
    private void runRecovery() {
        runClients();
        awaitHealing();
        List<SimNode> lost = cluster.workers().subList(1, 3);
        WorkerSet numbers = WorkerSet.copyOf(
                lost.stream().flatMap(node -> node.number().stream()).toList());
        cluster.invariants().onDeclaredLost(numbers);
        cluster.setMapQuorum(false);
        for (SimNode node : lost) {
            node.kill(random.below(20_000));
            node.replaceDisk();
        }
        cluster.await(HEALING_LIMIT_MILLIS, () -> {
            cluster.nodes().get(0).process().send(new AdminCommand.Recover(numbers));
            return cluster.invariants()
                    .newestMap()
                    .orElseThrow()
                    .removedWorkers()
                    .containsAll(numbers);
        });
        cluster.setMapQuorum(true);
    }

    private void awaitHealing() {
        HealingCheck check = new HealingCheck(cluster);
        long limitMillis = HEALING_LIMIT_MILLIS + (cluster.counters().damagedRows > 0 ? SCRUB_PAUSE_MILLIS : 0);
        cluster.await(limitMillis, () -> nemesis.isQuiet() && check.problem().isEmpty());
        check.problem()
                .ifPresent(problem -> cluster.invariants().report("stuck: " + problem + ": " + cluster.describe()));
        workloads.checkWatchers();
    }
}
