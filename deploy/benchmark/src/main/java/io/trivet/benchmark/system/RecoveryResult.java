package io.trivet.benchmark.system;

import java.util.List;

/**
 * How a cluster got over the loss of a worker.
 *
 * @param maxRate operations per second of closed loops
 * @param targetRate operations per second that were to be sent
 * @param before the load before the loss
 * @param untilDown the load until the worker was declared down
 * @param recovering the load from there until every partition had all its copies
 * @param timeline the seconds since the loss, one by one
 */
public record RecoveryResult(
        LostWorker lostWorker,
        double maxRate,
        double targetRate,
        Interval before,
        Interval untilDown,
        Interval recovering,
        List<TimelineSecond> timeline) {
    /** From its being declared down until every partition had all its copies. */
    public double seconds() {
        return recovering.sample().seconds();
    }

    public double rowsPerSecond() {
        return lostWorker.copiedRows() / seconds();
    }

    /** Client-seconds without a success since the loss. */
    public long lostClientSeconds() {
        return untilDown.lostClientSeconds() + recovering.lostClientSeconds();
    }

    public long errors() {
        return before.sample().errors()
                + untilDown.sample().errors()
                + recovering.sample().errors();
    }
}
