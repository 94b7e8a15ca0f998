package io.trivet.simulation.cluster;

import io.trivet.simulation.history.CheckerLimits;
import io.trivet.simulation.history.HistoryViolation;
import io.trivet.simulation.history.Linearizability;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs one seed: starts a cluster, injects faults under load, heals it and checks the result. */
public final class Simulation {
    private static final int BOOTSTRAP_LIMIT_MILLIS = 20_000;
    private static final int SETTLE_MILLIS = 700;
    private static final int MAX_RUN_MILLIS = 120_000;
    private static final int SEEDS_PER_SLOW_RUN = 16;

    private final long seed;
    private final SeededRandom random;
    private final RunProfile profile;
    private final Optional<WatchWorkload> watchWorkload;
    private final SimCluster cluster;
    private final SimNemesis nemesis;
    private final Optional<UpgradeWorkload> upgrade;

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
        this.nemesis = new SimNemesis(cluster, random.fork());
        this.upgrade = options.upgrades() ? Optional.of(new UpgradeWorkload(cluster, random.fork())) : Optional.empty();
    }

    public static RunResult run(long seed, RunOptions options) {
        if (options.sites()) {
            return SiteSimulation.run(seed, options);
        }
        Simulation simulation = new Simulation(seed, options);
        if (options.digested()) {
            simulation.cluster.digest().enable();
        }
        Optional<String> violation = runCatching(simulation::run);
        simulation.cluster.counters().runs = 1;
        simulation.cluster.counters().events = simulation.cluster.time().executed();
        return new RunResult(
                simulation.seed,
                simulation.profile.kind().name(),
                violation,
                simulation.cluster.counters(),
                simulation.cluster.trace().lines(),
                simulation.cluster.digest().finish(violation.isPresent()));
    }

    /** Reports an exception as a violation, so that the trace is kept. */
    static Optional<String> runCatching(Supplier<Optional<String>> run) {
        try {
            return run.get();
        } catch (RuntimeException | Error e) {
            StringWriter text = new StringWriter();
            e.printStackTrace(new PrintWriter(text));
            return Optional.of("exception: " + text);
        }
    }

    private Optional<String> run() {
        cluster.trace().add(() -> "seed " + seed + " " + profile);
        cluster.start();
        if (profile.kind() == RunProfile.Kind.CONTROLLER_FAULTS) {
            nemesis.start();
        }
        runUntil(BOOTSTRAP_LIMIT_MILLIS, () -> cluster.gateways().stream().allMatch(SimGateway::isReady));
        if (profile.kind() != RunProfile.Kind.CONTROLLER_FAULTS) {
            nemesis.start();
        }
        watchWorkload.ifPresent(present -> present.start(cluster));
        cluster.backupWorkload().ifPresent(present -> present.start(cluster));
        upgrade.ifPresent(UpgradeWorkload::start);
        do {
            runClients();
        } while (cluster.areClientsDone()
                && !upgrade.map(UpgradeWorkload::isDone).orElse(true));
        nemesis.stop();
        runUntil(cluster.time().now() + SETTLE_MILLIS, () -> false);
        return checkResult();
    }

    private void runClients() {
        int clients = profile.load().clients();
        for (int i = 0; i < clients; i++) {
            cluster.clientStarted();
            int operations = profile.load().operations() / clients;
            if (cluster.transactions().isPresent() && i % 2 == 0) {
                // A transaction is as much work as several single operations.
                new SimTransactionClient(cluster, random.fork(), operations / 2).start();
            } else {
                new SimClient(cluster, random.fork(), operations).start();
            }
        }
        runUntil((long) profile.slowdown() * MAX_RUN_MILLIS, cluster::areClientsDone);
    }

    private Optional<String> checkResult() {
        return cluster.invariants()
                .violation()
                .or(this::checkNoRequestFailed)
                .or(this::checkIntentsEnd)
                .or(this::checkKeysReadable)
                .or(this::checkWatchersConverge)
                .or(this::checkBackupCompletes)
                .or(this::checkReplicasConverge)
                .or(this::checkLinearizability)
                .or(this::checkWatchedKeysExpire);
    }

    private void runUntil(long limit, BooleanSupplier done) {
        while (cluster.time().now() < limit
                && cluster.invariants().violation().isEmpty()
                && !done.getAsBoolean()
                && cluster.time().step()) {
            // Each step runs one event.
        }
    }

    /** Without operations, nothing else would elect a leader for a partition that has lost its own (seed 104360). */
    private void runWithLeaders(long maxMillis, BooleanSupplier done) {
        ReplicaConvergence convergence = new ReplicaConvergence(cluster);
        runUntil(cluster.time().now() + maxMillis, () -> {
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
        runWithLeaders(20_000, () -> cluster.invariants().anyIntent().isEmpty());
        return cluster.invariants()
                .violation()
                .or(() -> cluster.invariants()
                        .anyIntent()
                        .map(intent -> "stuck: an intent remains after healing: " + intent));
    }

    /** After healing, every key must be readable at every gateway. These reads become part of the history. */
    private Optional<String> checkKeysReadable() {
        FinalReads reads = new FinalReads(cluster);
        reads.start();
        runUntil(cluster.time().now() + 10_000, reads::areDone);
        return cluster.invariants().violation().or(reads::violation);
    }

    private Optional<String> checkWatchersConverge() {
        watchWorkload.ifPresent(present -> runUntil(cluster.time().now() + 20_000, present::isDone));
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
        runUntil(cluster.time().now() + WatchedExpiryCheck.DURATION_MILLIS, () -> false);
        return cluster.invariants().violation().or(check::violation);
    }

    private Optional<String> checkReplicasConverge() {
        ReplicaConvergence convergence = new ReplicaConvergence(cluster);
        runUntil(cluster.time().now() + 10_000, convergence::poll);
        return cluster.invariants().violation().or(convergence::difference);
    }

    private Optional<String> checkLinearizability() {
        if (cluster.transactions().isPresent()) {
            return checkIntentsEnd()
                    .or(() ->
                            cluster.transactions().get().check(cluster.history().calls()));
        }
        CheckerLimits limits = CheckerLimits.DEFAULT.withSkew(60).withUnit(TimeUnit.MICROSECONDS);
        return Linearizability.check(cluster.history().calls(), limits).map(HistoryViolation::toString);
    }
}
