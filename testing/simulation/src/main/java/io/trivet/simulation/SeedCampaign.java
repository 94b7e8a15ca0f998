package io.trivet.simulation;

import io.trivet.simulation.mutant.Simulator;
import io.trivet.simulation.node.Simulation;
import io.trivet.simulation.run.RunCounters;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunResult;
import io.trivet.simulation.workload.SimList;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/** Runs a given number of seeds, or as many as fit into a given time, and prints the violations. */
final class SeedCampaign {
    private static final int MAX_PRINTED_VIOLATIONS = 20;

    private static final int MIN_RUNS_FOR_EACH_KIND = 100;
    private static final double NANOS_PER_SECOND = 1e9;

    private final PrintWriter out;
    private final SimulateOptions options;
    private final long firstSeed;
    private final RunCounters total = new RunCounters();
    private final double limitSeconds;
    private long startNanos;
    private int violations;

    SeedCampaign(PrintWriter out, SimulateOptions options) {
        this.out = out;
        this.options = options;
        this.firstSeed = options.from.orElseGet(SeedCampaign::seedFromClock);
        this.limitSeconds = options.seeds.isPresent() ? Double.POSITIVE_INFINITY : 60 * options.minutes.orElse(1.0);
    }

    /** Advances faster than a campaign uses seeds, so two campaigns rarely overlap. */
    private static long seedFromClock() {
        return 10 * Math.floorMod(System.currentTimeMillis(), 1_000_000_000L);
    }

    /** Returns true if there was no violation. */
    boolean run() throws InterruptedException {
        boolean counted = options.seeds.isPresent();
        long end = counted ? firstSeed + options.seeds.get() : Long.MAX_VALUE;
        String range =
                counted ? firstSeed + ".." + (end - 1) : "from " + firstSeed + " for " + formatDuration(limitSeconds);
        out.println("seeds " + range + ", on " + options.threads + " threads");
        LongPredicate wanted = seed -> seed < end && elapsedSeconds() < limitSeconds;
        RunOptions runOptions = options.runOptions();
        int factor = options.lists ? Simulation.SEEDS_PER_RUN_OF_LISTS : 1;
        startNanos = System.nanoTime();
        new SeedRunner(
                        options.threads,
                        firstSeed,
                        wanted,
                        seed -> new Simulator.Direct().run(factor * seed, runOptions),
                        this::add)
                .run(() -> out.println(progress(end)));
        printSummary();
        return violations == 0 && hasJudgedEachKind();
    }

    /** A few seeds may lack a kind by chance. Linked sites have no lists. */
    private boolean hasJudgedEachKind() {
        List<String> kinds = new ArrayList<>(options.runOptions().sites() ? List.of() : SimList.KINDS);
        kinds.addAll(options.runOptions().watched() ? List.of("event") : List.of());
        kinds.addAll(options.runOptions().backedUp() ? List.of("backup") : List.of());
        List<String> missing = total.runs < MIN_RUNS_FOR_EACH_KIND ? List.of() : total.answers.missing(kinds);
        missing.forEach(
                kind -> out.println("No answer of the kind '" + kind + "' was judged during a change of leader."));
        return missing.isEmpty();
    }

    private void add(RunResult result) {
        total.add(result.counters());
        if (result.violation().isEmpty()) {
            return;
        }
        if (++violations <= MAX_PRINTED_VIOLATIONS) {
            out.println("seed " + result.seed() + ": " + SeedReplay.summarize(result));
            out.println("    replay it: " + options.replayCommand(result.seed()));
        } else if (violations == MAX_PRINTED_VIOLATIONS + 1) {
            out.println("further violations are counted but not printed");
        }
    }

    private String progress(long end) {
        double rate = total.runs / elapsedSeconds();
        double left = Math.min(limitSeconds - elapsedSeconds(), (end - firstSeed - total.runs) / rate);
        String timeLeft = total.runs == 0 ? "?" : formatDuration(Math.max(0, left));
        return String.format(
                "  %d seeds, %.0f/s, %s elapsed, %s to go, %d violations",
                total.runs, rate, formatDuration(elapsedSeconds()), timeLeft, violations);
    }

    private void printSummary() {
        double seconds = elapsedSeconds();
        double rate = total.runs / seconds;
        out.println("seeds " + firstSeed + ".." + (firstSeed + total.runs - 1) + ": " + total);
        out.println(total.answers);
        if (!total.runsAtLimit.isEmpty()) {
            out.println("runs that have reached each limit: " + total.describeLimits());
        }
        out.printf(
                "%d histories, %d operations, %d violations, %.1f s: %.1f histories/s, %.1f per core%n",
                total.runs, total.operations, violations, seconds, rate, rate / options.threads);
    }

    private double elapsedSeconds() {
        return (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
    }

    private static String formatDuration(double seconds) {
        long whole = Math.round(seconds);
        return String.format("%d:%02d", whole / 60, whole % 60);
    }
}
