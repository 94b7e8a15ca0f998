package io.trivet.http.history;

import io.trivet.core.Scheduler;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;

/** The end of a request's timeout, which all steps of the request share. */
record HistoryDeadline(Scheduler scheduler, long endMillis) {
    static final ProblemException EXCEEDED = new ProblemException(
            ProblemType.UNAVAILABLE,
            "The request ran out of time. Nothing was changed. Retry it, if necessary with a longer timeout.");

    /** Throws after the deadline, so that no further step starts. */
    long millisLeft() {
        long millis = endMillis - scheduler.nowMillis();
        if (millis <= 0) {
            throw EXCEEDED;
        }
        return millis;
    }
}
