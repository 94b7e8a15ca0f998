package io.trivet.benchmark.load;

import java.time.Duration;

/** A closed-loop load generator: each connection sends its next request when it receives a response. */
public interface Load {
    /** Blocks until the run has finished. */
    LoadSample run(Duration duration);

    /** Runs for at least the duration, without a result. */
    default void warmUp(Duration duration) {
        run(duration);
    }

    /** Throws if a run has left wrong data. This check is separate, so that its CPU time is not measured. */
    default void verify() {}
}
