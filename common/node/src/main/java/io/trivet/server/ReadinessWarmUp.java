package io.trivet.server;

import io.trivet.core.Scheduler;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;

/**
 * Delays readiness while a node that has just started is too slow to be useful.
 *
 * <p>The node waits until all partitions have leaders, and then reads from them until the reads are fast. This loads
 * the state that leaders need for their first write, and warms up the JIT compiler.
 */
final class ReadinessWarmUp {
    /** The first round is small. More reads would slow a cold leader down enough to trigger a failover. */
    private static final int FIRST_READS = 8;

    private static final int MAX_READS = 128;

    private static final long POLL_INTERVAL_MILLIS = 100;

    /** After this time the node reports ready even if the cluster is still slow. */
    private static final long TIME_LIMIT_MILLIS = 8_000;

    /** In a running cluster only this node is cold, and a rolling restart waits for each node in turn. */
    private static final long JOINING_TIME_LIMIT_MILLIS = 3_000;

    private static final long FAST_ROUND_MILLIS = 300;

    private final Scheduler scheduler;
    private final BooleanSupplier inCluster;
    private final DoubleSupplier fractionWithLeader;
    private final Reader reader;
    private volatile boolean finished;
    private int reads = FIRST_READS;

    /** Reads one key from each of the given number of partitions. */
    interface Reader {
        Future<?> read(int partitions);
    }

    ReadinessWarmUp(Scheduler scheduler, BooleanSupplier inCluster, DoubleSupplier fractionWithLeader, Reader reader) {
        this.scheduler = scheduler;
        this.inCluster = inCluster;
        this.fractionWithLeader = fractionWithLeader;
        this.reader = reader;
    }

    void start() {
        if (!inCluster.getAsBoolean()) {
            scheduler.schedule(POLL_INTERVAL_MILLIS, this::start);
        } else {
            boolean clusterIsRunning = fractionWithLeader.getAsDouble() > 0.5;
            scheduler.schedule(clusterIsRunning ? JOINING_TIME_LIMIT_MILLIS : TIME_LIMIT_MILLIS, () -> finished = true);
            nextRound();
        }
    }

    private void nextRound() {
        long startedAt = scheduler.nowMillis();
        if (finished) {
            return;
        }
        if (fractionWithLeader.getAsDouble() < 1) {
            scheduler.schedule(POLL_INTERVAL_MILLIS, this::nextRound);
        } else {
            reader.read(reads).onComplete(read -> {
                finished |= reads == MAX_READS && scheduler.nowMillis() - startedAt <= FAST_ROUND_MILLIS;
                reads = Math.min(MAX_READS, 2 * reads);
                nextRound();
            });
        }
    }

    Optional<String> notReadyReason() {
        return finished ? Optional.empty() : Optional.of("this node has just started and is warming up");
    }
}
