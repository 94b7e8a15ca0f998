package io.trivet.server;

import io.trivet.core.Scheduler;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

/**
 * Keeps a node from reporting that it is ready while a cluster that has just started is too slow to be useful. The node
 * waits until the partitions have leaders, and then reads from all of them until that is fast. The reads load what
 * leaders need before their first write, and make Java compile the code. A node that joins a running cluster skips
 * all this.
 */
final class WarmUp {
    /** The first round is small. A cold leader would be so slow with more that it would be replaced. */
    private static final int FIRST_READS = 8;

    private static final int MAX_READS = 128;

    private static final long POLL_INTERVAL_MILLIS = 100;

    /** After this many milliseconds a slow cluster is better than none. */
    private static final long TIME_LIMIT_MILLIS = 8_000;

    /** One read from each partition is fast if all are done within this many milliseconds. */
    private static final long FAST_ROUND_MILLIS = 300;

    private final Scheduler timing;
    private final BooleanSupplier inCluster;
    private final DoubleSupplier fractionWithLeader;
    private final Reader reader;
    private volatile boolean finished;
    private long deadline;
    private int reads = FIRST_READS;

    /** Reads one key from each of so many partitions. */
    interface Reader {
        Future<?> read(int partitions, long timeoutMillis);
    }

    /** @param fractionWithLeader the share of the partitions that have a leader, from 0 to 1 */
    WarmUp(Scheduler timing, BooleanSupplier inCluster, DoubleSupplier fractionWithLeader, Reader reader) {
        this.timing = timing;
        this.inCluster = inCluster;
        this.fractionWithLeader = fractionWithLeader;
        this.reader = reader;
    }

    void start() {
        if (!inCluster.getAsBoolean()) {
            timing.schedule(POLL_INTERVAL_MILLIS, this::start);
        } else if (fractionWithLeader.getAsDouble() > 0.5) {
            finished = true;
        } else {
            deadline = timing.nowMillis() + TIME_LIMIT_MILLIS;
            nextRound();
        }
    }

    private void nextRound() {
        long startedAt = timing.nowMillis();
        finished |= startedAt >= deadline;
        if (finished) {
            return;
        }
        if (fractionWithLeader.getAsDouble() < 1) {
            timing.schedule(POLL_INTERVAL_MILLIS, this::nextRound);
        } else {
            reader.read(reads, deadline - startedAt).onComplete(read -> {
                finished = reads == MAX_READS && timing.nowMillis() - startedAt <= FAST_ROUND_MILLIS;
                reads = Math.min(MAX_READS, 2 * reads);
                nextRound();
            });
        }
    }

    Optional<String> notReadyReason() {
        return finished ? Optional.empty() : Optional.of("the cluster has just started and is warming up");
    }
}
