package io.trivet.simulation;

import io.trivet.core.data.Precondition;
import io.trivet.simulation.cluster.RunResult;
import io.trivet.simulation.mutant.Mutant;
import io.trivet.simulation.mutant.Simulator;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/** One seed again, with what happened in it. */
final class SeedReplay {
    private static final int MAX_SUMMARY_LENGTH = 200;

    /** What most operations say of their conditions: nothing. */
    private static final String UNCONDITIONAL = ", precondition=" + Precondition.NONE;

    private final PrintStream out;
    private final long seed;
    private final Optional<Mutant> mutant;
    private final SimulateOptions options;

    SeedReplay(PrintStream out, long seed, Optional<Mutant> mutant, SimulateOptions options) {
        this.out = out;
        this.seed = seed;
        this.mutant = mutant;
        this.options = options;
    }

    /** Whether nothing was violated. The whole trace is printed if so asked, else what bears on the violation. */
    boolean print(boolean all) {
        Simulator simulator = mutant.map(Mutant::load).orElseGet(Simulator.Direct::new);
        RunResult outcome = simulator.run(seed, options.runOptions().withTrace());
        Optional<String> violation = outcome.violation();
        mutant.ifPresent(present -> out.println("mutant: " + present.name()));
        if (all) {
            outcome.trace().forEach(out::println);
        } else if (violation.isPresent()) {
            List<String> trace =
                    TraceFilter.of(violation.get(), outcome.trace()).filter(outcome.trace());
            trace.forEach(line -> out.println(line.replace(UNCONDITIONAL, "")));
            out.println(trace.size() + " of " + outcome.trace().size() + " lines; " + SimulateOptions.ALL
                    + " shows the rest");
        }
        out.println("seed " + seed + ", " + outcome.profile() + ": " + outcome.counters());
        out.println(violation.map(message -> "violation: " + message).orElse("no violation"));
        return violation.isEmpty();
    }

    /** One line for a run that went wrong. */
    static String summarize(RunResult outcome) {
        String message =
                outcome.violation().orElse("no violation").lines().findFirst().orElse("");
        String cut =
                message.length() <= MAX_SUMMARY_LENGTH ? message : message.substring(0, MAX_SUMMARY_LENGTH) + "...";
        return outcome.profile() + ": " + cut;
    }
}
