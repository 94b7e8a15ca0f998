package io.trivet.simulation.cluster;

import io.trivet.core.watch.WatchRules;
import io.trivet.simulation.history.CheckerLimits;
import io.trivet.simulation.history.HistoryViolation;
import io.trivet.simulation.history.Linearizability;
import io.trivet.simulation.mutant.Mutant;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** One run, from one seed: the same seed makes the same run. */
public final class Simulation {
    private static final int BOOTSTRAP_LIMIT_MILLIS = 20_000;
    private static final int SETTLE_MILLIS = 700;
    private static final int MAX_RUN_MILLIS = 120_000;

    /** @param violation what went wrong, if anything did */
    public record Outcome(
            long seed,
            RunProfile profile,
            Optional<String> violation,
            RunCounters counters,
            List<String> trace,
            long digest) {}

    private final long seed;
    private final SeededRandom random;
    private final RunProfile profile;
    private final Optional<WatchWorkload> watchWorkload;
    private final SimCluster cluster;
    private final Nemesis nemesis;

    private Simulation(long seed, Mutant mutant, int operations, boolean traced, Optional<WatchRules> watchRules) {
        this.seed = seed;
        this.random = new SeededRandom(seed);
        this.profile = RunProfile.of(random, operations);
        SeededRandom world = random.fork();
        this.watchWorkload = watchRules.map(rules -> new WatchWorkload(rules, new SeededRandom(~seed)));
        this.cluster = new SimCluster(world, profile, mutant, traced, watchWorkload);
        this.nemesis = new Nemesis(cluster, random.fork());
    }

    public static Outcome run(long seed, Mutant mutant, int operations, boolean traced) {
        return run(new Simulation(seed, mutant, operations, traced, Optional.empty()));
    }

    /** The same with clients that watch. Another history, for they have their part in what happens when. */
    public static Outcome watched(long seed, WatchRules rules, int operations, boolean traced) {
        return run(new Simulation(seed, Mutant.NONE, operations, traced, Optional.of(rules)));
    }

    public static Outcome runWithDigest(long seed, int operations, boolean watched) {
        Optional<WatchRules> rules = watched ? Optional.of(new WatchRules()) : Optional.empty();
        Simulation simulation = new Simulation(seed, Mutant.NONE, operations, false, rules);
        simulation.cluster.digest().enable();
        return run(simulation);
    }

    private static Outcome run(Simulation simulation) {
        Optional<String> violation = simulation.runCatching();
        simulation.cluster.counters().runs = 1;
        simulation.cluster.counters().events = simulation.cluster.time().executed();
        return new Outcome(
                simulation.seed,
                simulation.profile,
                violation,
                simulation.cluster.counters(),
                simulation.cluster.trace().lines(),
                simulation.cluster.digest().finish(violation.isPresent()));
    }

    /** What is thrown is a violation too, and its trace is wanted. */
    private Optional<String> runCatching() {
        try {
            return run();
        } catch (RuntimeException | Error e) {
            StringWriter text = new StringWriter();
            e.printStackTrace(new PrintWriter(text));
            return Optional.of("thrown: " + text);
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
        int clients = profile.load().clients();
        for (int i = 0; i < clients; i++) {
            new SimClient(cluster, random.fork(), profile.load().operations() / clients).start();
        }
        runUntil(MAX_RUN_MILLIS, cluster::areClientsDone);
        nemesis.stop();
        runUntil(cluster.time().now() + SETTLE_MILLIS, () -> false);
        return cluster.invariants()
                .violation()
                .or(this::checkKeysReadable)
                .or(this::checkWatchersConverge)
                .or(this::checkReplicasConverge)
                .or(this::checkLinearizability);
    }

    private void runUntil(long limit, java.util.function.BooleanSupplier done) {
        while (cluster.time().now() < limit
                && cluster.invariants().violation().isEmpty()
                && !done.getAsBoolean()
                && cluster.time().step()) {
            // each step is one event
        }
    }

    /** When all is mended every key must be readable at every gateway; and what is read belongs to the history. */
    private Optional<String> checkKeysReadable() {
        FinalReads reads = new FinalReads(cluster);
        reads.start();
        runUntil(cluster.time().now() + 10_000, reads::areDone);
        return cluster.invariants().violation().or(reads::violation);
    }

    /** Whoever watches must have come to what is there. */
    private Optional<String> checkWatchersConverge() {
        watchWorkload.ifPresent(present -> runUntil(cluster.time().now() + 20_000, present::isDone));
        return cluster.invariants().violation().or(() -> watchWorkload.flatMap(WatchWorkload::difference));
    }

    private Optional<String> checkReplicasConverge() {
        ReplicaConvergence convergence = new ReplicaConvergence(cluster);
        runUntil(cluster.time().now() + 10_000, convergence::poll);
        return cluster.invariants().violation().or(convergence::difference);
    }

    private Optional<String> checkLinearizability() {
        CheckerLimits limits = CheckerLimits.DEFAULT.withSkew(60).withUnit(TimeUnit.MICROSECONDS);
        return Linearizability.check(cluster.history().calls(), limits).map(HistoryViolation::toString);
    }
}
