package io.trivet.core.consensus.leader;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs the background scans of a lane's leaders one page at a time, and lets them yield to clients.
 *
 * <p>While the lane serves clients, a pause follows each page. The pause is proportional to the page's duration. On a
 * saturated cluster, each page takes longer, so the scans slow down further. They never stop.
 *
 * <p>Verification is urgent, because key listings and replica changes wait for it. Its pages skip the pauses.
 */
final class ScanThrottle {
    private static final Cooldown COOLDOWN = new Cooldown(2, 500);

    /** A lane with at most one operation in this time counts as idle. */
    private static final int IDLE_MILLIS_PER_OPERATION = 10;

    private final Scheduler scheduler;
    private final LongSupplier operations;
    private final ArrayDeque<Runnable> urgent = new ArrayDeque<>();
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private boolean running;
    private boolean paused;
    private boolean starting;

    /** @param operations counts the client operations of the lane */
    ScanThrottle(Scheduler scheduler, LongSupplier operations) {
        this.scheduler = scheduler;
        this.operations = operations;
    }

    /** Queues a scan. The scan is skipped if the proposer ends first. */
    <T> Future<T> submit(Proposer proposer, boolean isUrgent, Supplier<Future<T>> scan) {
        Promise<T> promise = Promise.promise();
        (isUrgent ? urgent : waiting).add(() -> {
            long startMillis = scheduler.nowMillis();
            long operationsBefore = operations.getAsLong();
            Future<T> page =
                    proposer.hasEnded() ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED) : scan.get();
            page.onComplete(result -> {
                running = false;
                if (!isUrgent) {
                    pauseAfter(scheduler.nowMillis() - startMillis, operations.getAsLong() - operationsBefore);
                }
                startNext();
                promise.handle(result);
            });
        });
        startNext();
        return promise.future();
    }

    boolean isIdle() {
        return !running && !paused;
    }

    private void pauseAfter(long elapsedMillis, long servedOperations) {
        paused = elapsedMillis > 0 && servedOperations > 1 + elapsedMillis / IDLE_MILLIS_PER_OPERATION;
        if (paused) {
            scheduler.schedule(COOLDOWN.millisAfter(elapsedMillis), () -> {
                paused = false;
                startNext();
            });
        }
    }

    /** Loops instead of recursing, so that scans that complete immediately do not overflow the stack. */
    private void startNext() {
        if (starting) {
            return;
        }
        starting = true;
        while (!running && (!urgent.isEmpty() || !paused && !waiting.isEmpty())) {
            running = true;
            (urgent.isEmpty() ? waiting : urgent).poll().run();
        }
        starting = false;
    }
}
