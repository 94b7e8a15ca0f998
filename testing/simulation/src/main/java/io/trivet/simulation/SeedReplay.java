package io.trivet.simulation;

import io.trivet.core.data.Precondition;
import io.trivet.simulation.mutant.Mutant;
import io.trivet.simulation.mutant.Simulator;
import io.trivet.simulation.run.RunResult;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;

/** Runs one seed again and prints its trace. */
final class SeedReplay {
    private static final int MAX_SUMMARY_LENGTH = 200;

    /** Most operations have no precondition. Removing this text shortens their trace lines. */
    private static final String UNCONDITIONAL = ", precondition=" + Precondition.NONE;

    private final PrintWriter out;
    private final long seed;
    private final Optional<Mutant> mutant;
    private final SimulateOptions options;

    SeedReplay(PrintWriter out, long seed, Optional<Mutant> mutant, SimulateOptions options) {
        this.out = out;
        this.seed = seed;
        this.mutant = mutant;
        this.options = options;
    }

    /** Prints the whole trace, or only the lines related to the violation. Returns true if there was no violation. */
    boolean print(boolean all) {
        Simulator simulator = mutant.map(Mutant::load).orElseGet(Simulator.Direct::new);
        RunResult result = simulator.run(seed, options.runOptions().withTrace());
        Optional<String> violation = result.violation();
        mutant.ifPresent(present -> out.println("mutant: " + present.name()));
        if (all) {
            result.trace().forEach(out::println);
        } else if (violation.isPresent()) {
            List<String> trace = TraceFilter.of(violation.get(), result.trace()).filter(result.trace());
            trace.forEach(line -> out.println(line.replace(UNCONDITIONAL, "")));
            out.println(trace.size() + " of " + result.trace().size() + " lines; --all shows the rest");
        }
        out.println("seed " + seed + ", " + result.profile() + ": " + result.counters());
        out.println(violation.map(message -> "violation: " + message).orElse("no violation"));
        return violation.isEmpty();
    }

    static String summarize(RunResult result) {
        String message =
                result.violation().orElse("no violation").lines().findFirst().orElse("");
        String cut =
                message.length() <= MAX_SUMMARY_LENGTH ? message : message.substring(0, MAX_SUMMARY_LENGTH) + "...";
        return result.profile() + ": " + cut;
    }
}
