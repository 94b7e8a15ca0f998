package io.trivet.simulation.run;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The result of one run. The trace and the digest are filled only if {@link RunOptions} asked for them. */
public record RunResult(
        long seed, String profile, Optional<String> violation, RunCounters counters, List<String> trace, long digest) {
    /** Reports an exception as a violation, so that the trace is kept. */
    public static Optional<String> catching(Supplier<Optional<String>> run) {
        try {
            return run.get();
        } catch (RuntimeException | Error e) {
            StringWriter text = new StringWriter();
            e.printStackTrace(new PrintWriter(text));
            return Optional.of("exception: " + text);
        }
    }
}
