package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.support.ProgressLog;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.function.Executable;

/** Collects failed checks, so that one failure does not waste the remaining hours of a soak. */
public final class SoakFailures {
    private final List<String> failures = new ArrayList<>();
    private final ProgressLog progress;
    private final IntConsumer saveEvidence;

    /** @param saveEvidence receives the number of each failure, from 1 */
    public SoakFailures(ProgressLog progress, IntConsumer saveEvidence) {
        this.progress = progress;
        this.saveEvidence = saveEvidence;
    }

    /** Runs the step, and returns whether it has passed. */
    public boolean check(String name, Executable step) {
        try {
            step.execute();
            return true;
        } catch (Throwable failure) {
            String title = "Failure %d at %tT, in %s".formatted(failures.size() + 1, LocalTime.now(), name);
            failures.add(title + ": " + failure);
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            progress.log("FAILED. %s: %s", title, trace);
            saveEvidence.accept(failures.size());
            return false;
        }
    }

    public void assertNone() {
        assertTrue(failures.isEmpty(), this::toString);
    }

    @Override
    public String toString() {
        return failures.isEmpty() ? "No check has failed." : String.join("\n", failures);
    }
}
