package io.trivet.process;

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

    private static final long LOOK_EVERY = 100;

    /** After this many milliseconds a slow cluster is better than none. */
    private static final long TIME_LIMIT = 8_000;

    /** One read from each partition is fast if all are done within this many milliseconds. */
    private static final long FAST = 300;

    private final Scheduler timing;
    private final BooleanSupplier inCluster;
    private final DoubleSupplier ledShare;
    private final Reader reader;
    private volatile boolean over;
    private long deadline;
    private int reads = FIRST_READS;

    /** Reads one key from each of so many partitions. */
    interface Reader {
        Future<?> read(int partitions, long timeoutMillis);
    }

    /** @param ledShare the share of the partitions that have a leader, from 0 to 1 */
    WarmUp(Scheduler timing, BooleanSupplier inCluster, DoubleSupplier ledShare, Reader reader) {
        this.timing = timing;
        this.inCluster = inCluster;
        this.ledShare = ledShare;
        this.reader = reader;
    }

    void start() {
        if (!inCluster.getAsBoolean()) {
            timing.schedule(LOOK_EVERY, this::start);
        } else if (ledShare.getAsDouble() > 0.5) {
            over = true;
        } else {
            deadline = timing.nowMillis() + TIME_LIMIT;
            next();
        }
    }

    private void next() {
        long begun = timing.nowMillis();
        over |= begun >= deadline;
        if (over) {
            return;
        }
        if (ledShare.getAsDouble() < 1) {
            timing.schedule(LOOK_EVERY, this::next);
        } else {
            reader.read(reads, deadline - begun).onComplete(read -> {
                over = reads == MAX_READS && timing.nowMillis() - begun <= FAST;
                reads = Math.min(MAX_READS, 2 * reads);
                next();
            });
        }
    }

    Optional<String> trouble() {
        return over ? Optional.empty() : Optional.of("the cluster has just started and is warming up");
    }
}
