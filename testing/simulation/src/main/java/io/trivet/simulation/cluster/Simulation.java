package io.trivet.simulation.cluster;

import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.run.SeededRandom;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Runs one seed: starts a cluster, injects faults under load, heals it and checks the result. */
public final class Simulation {
    private static final int BOOTSTRAP_LIMIT_MILLIS = 20_000;
    private static final int SETTLE_MILLIS = 700;
    private static final int MAX_RUN_MILLIS = 120_000;
    private static final int SEEDS_PER_SLOW_RUN = 16;
    private static final int SEEDS_PER_DAMAGED_RUN = 4;
    private static final int SEEDS_PER_RUN_WITH_FULL_DISKS = 11;

    private final long seed;
    private final SeededRandom random;
    private final RunProfile profile;
    private final Optional<WatchWorkload> watchWorkload;
    private final SimCluster cluster;
    private final SimNemesis nemesis;
    private final Optional<UpgradeWorkload> upgrade;
    private final Optional<UndoWorkload> undo;
    private final Optional<WrongClocks> wrongClocks;

    private Simulation(long seed, RunOptions options) {
        this.seed = seed;
        this.random = new SeededRandom(seed);
        RunProfile drawn = RunProfile.of(random, options.operations());
        if (options.upgrades() && random.oneIn(3)) {
            drawn = drawn.withoutFaults();
        } else if (!options.upgrades() && Math.floorMod(seed, SEEDS_PER_SLOW_RUN) == SEEDS_PER_SLOW_RUN - 1) {
            drawn = drawn.slowed();
        }
        this.profile = options.watched() && drawn.canCheckExpiry() ? drawn.withRareSweeps() : drawn;
        SeededRandom world = random.fork();
        this.watchWorkload =
                options.watched() ? Optional.of(new WatchWorkload(new SeededRandom(~seed))) : Optional.empty();
        Optional<BackupWorkload> backups =
                options.backedUp() ? Optional.of(new BackupWorkload(new SeededRandom(-seed))) : Optional.empty();
        this.cluster = new SimCluster(SimWorld.of(options), world, profile, options, watchWorkload, backups);
        this.wrongClocks = WrongClocks.forSeed(seed, options, cluster);
        this.nemesis = new SimNemesis(cluster, random.fork());
        this.undo = options.undo() ? Optional.of(new UndoWorkload(cluster, random.fork())) : Optional.empty();
        this.upgrade = options.upgrades() ? Optional.of(new UpgradeWorkload(cluster, random.fork())) : Optional.empty();
    }

    public static RunResult run(long seed, RunOptions options) {
        Simulation simulation = new Simulation(seed, options);
        return simulation.cluster.run(seed, simulation.profile.kind().name(), options, simulation::run);
    }

    private Optional<String> run() {
        cluster.trace().add(() -> "seed " + seed + " " + profile);
        cluster.start();
        if (profile.kind() == RunProfile.Kind.CONTROLLER_FAULTS) {
            nemesis.start();
        }
        cluster.runUntil(
                BOOTSTRAP_LIMIT_MILLIS, () -> cluster.gateways().stream().allMatch(SimGateway::isReady));
        if (profile.kind() != RunProfile.Kind.CONTROLLER_FAULTS) {
            nemesis.start();
        }
        watchWorkload.ifPresent(present -> present.start(cluster));
        cluster.backupWorkload().ifPresent(present -> present.start(cluster));
        upgrade.ifPresent(UpgradeWorkload::start);
        undo.ifPresent(UndoWorkload::start);
        wrongClocks.ifPresent(WrongClocks::start);
        if (seed % SEEDS_PER_RUN_WITH_FULL_DISKS == 0 && profile.hasFaults()) {
            cluster.versions().expectExhaustedDisks();
            cluster.diskLevels().changeUntilHealed(cluster, random.fork());
        }
        // Like a list, a watch may be wrong until the damage is found.
        if (Math.floorMod(seed, SEEDS_PER_DAMAGED_RUN) == 1
                && profile.hasFaults()
                && watchWorkload.isEmpty()
                && upgrade.isEmpty()) {
            cluster.disks().damageUntilHealed(random.fork());
        }
        do {
            runClients();
        } while (cluster.areClientsDone()
                && !upgrade.map(UpgradeWorkload::isDone).orElse(true));
        nemesis.stop();
        cluster.runUntil(cluster.time().now() + SETTLE_MILLIS, () -> false);
        return checkResult();
    }

    private void runClients() {
        cluster.startClients(random);
        cluster.runUntil((long) profile.slowdown() * MAX_RUN_MILLIS, cluster::areClientsDone);
    }

    private Optional<String> checkResult() {
        return cluster.invariants()
                .violation()
                .or(this::checkNoRequestFailed)
                .or(this::checkIntentsEnd)
                .or(cluster::checkKeysReadable)
                .or(this::checkWatchersConverge)
                .or(this::checkBackupCompletes)
                .or(this::checkReplicasConverge)
                .or(this::checkIntentsEnd)
                .or(cluster::checkHistory)
                .or(() -> wrongClocks.flatMap(WrongClocks::checkRecovery))
                .or(this::checkWatchedKeysExpire);
    }

    /** Without operations, nothing else would elect a leader for a partition that has lost its own (seed 104360). */
    private void runWithLeaders(long maxMillis, BooleanSupplier done) {
        ReplicaConvergence convergence = new ReplicaConvergence(cluster);
        cluster.runUntil(cluster.time().now() + maxMillis, () -> {
            convergence.electMissingLeaders();
            return done.getAsBoolean();
        });
    }

    private Optional<String> checkNoRequestFailed() {
        long failed = cluster.counters().failed + cluster.counters().unknown;
        return profile.hasFaults() || failed == 0
                ? Optional.empty()
                : Optional.of(failed + " requests have failed in a run without faults");
    }

    /** This check comes before the final reads, because a read would make a leader notice a forgotten intent. */
    private Optional<String> checkIntentsEnd() {
        if (cluster.transactions().isEmpty()) {
            return Optional.empty();
        }
        runWithLeaders(
                withTimeForScrub(20_000), () -> cluster.invariants().anyIntent().isEmpty());
        return cluster.invariants()
                .violation()
                .or(() -> cluster.invariants()
                        .anyIntent()
                        .map(intent -> "stuck: an intent remains after healing: " + intent));
    }

    private Optional<String> checkWatchersConverge() {
        watchWorkload.ifPresent(present -> cluster.runUntil(cluster.time().now() + 20_000, present::isDone));
        return cluster.invariants().violation().or(() -> watchWorkload.flatMap(WatchWorkload::difference));
    }

    private Optional<String> checkBackupCompletes() {
        return cluster.backupWorkload().flatMap(backups -> {
            runWithLeaders(120_000, backups::isDone);
            return cluster.invariants()
                    .violation()
                    .or(() -> Optional.of("stuck: no backup completes after healing")
                            .filter(text -> !backups.isDone()));
        });
    }

    private Optional<String> checkWatchedKeysExpire() {
        if (watchWorkload.isEmpty() || !profile.canCheckExpiry()) {
            return Optional.empty();
        }
        watchWorkload.get().stop();
        // The history is already checked, and the following writes have no numbers in it.
        cluster.invariants().onChosenRow((key, row) -> Optional.empty());
        WatchedExpiryCheck check = new WatchedExpiryCheck(cluster, random.fork());
        check.start();
        cluster.runUntil(cluster.time().now() + WatchedExpiryCheck.DURATION_MILLIS, () -> false);
        return cluster.invariants().violation().or(check::violation).or(this::checkQuietPrefixes);
    }

    private Optional<String> checkQuietPrefixes() {
        return new QuietPrefixCheck(cluster, random.fork()).run();
    }

    /** Only the scrub finds some damage, and it rests for seconds between two pages. */
    private long withTimeForScrub(long limitMillis) {
        return cluster.invariants().damage().isAllRepaired() ? limitMillis : 120_000;
    }

    private Optional<String> checkReplicasConverge() {
        ReplicaConvergence convergence = new ReplicaConvergence(cluster);
        cluster.runUntil(cluster.time().now() + withTimeForScrub(10_000), convergence::poll);
        return cluster.invariants().violation().or(convergence::difference);
    }
}
