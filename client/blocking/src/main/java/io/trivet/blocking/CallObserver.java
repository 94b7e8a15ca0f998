package io.trivet.blocking;

import java.time.Duration;

/** Learns about each call of a client, for metrics. It runs on the caller's thread or on a thread for callbacks. */
@FunctionalInterface
public interface CallObserver {
    /** The three outcomes of a call. */
    enum Outcome {
        /** The call has succeeded. */
        DONE,
        /** The call has changed nothing. */
        NOT_DONE,
        /** The call may have changed data. */
        UNKNOWN
    }

    /**
     * Reports a call that has ended.
     *
     * @param operation a name from a small set, such as {@code get} or {@code acquire}
     * @param time includes retries, and the wait for a lock
     */
    void onCall(String operation, Outcome outcome, Duration time);
}
