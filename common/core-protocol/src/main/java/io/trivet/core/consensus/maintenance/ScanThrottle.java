package io.trivet.core.consensus.maintenance;

import io.trivet.core.Scheduler;
import io.trivet.core.StartLoop;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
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
    private final StartLoop loop = new StartLoop();
    private boolean running;
    private boolean paused;

    /** @param operations counts the client operations of the lane */
    ScanThrottle(Scheduler scheduler, LongSupplier operations) {
        this.scheduler = scheduler;
        this.operations = operations;
    }

    /** Queues a scan. The scan is skipped if its ballot has ended by then. */
    <T> Future<T> submit(BooleanSupplier hasEnded, boolean isUrgent, Supplier<Future<T>> scan) {
        Promise<T> promise = Promise.promise();
        (isUrgent ? urgent : waiting).add(() -> {
            long startMillis = scheduler.nowMillis();
            long operationsBefore = operations.getAsLong();
            Future<T> page =
                    hasEnded.getAsBoolean() ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED) : scan.get();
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

    private void startNext() {
        loop.runWhile(() -> !running && (!urgent.isEmpty() || !paused && !waiting.isEmpty()), () -> {
            running = true;
            (urgent.isEmpty() ? waiting : urgent).poll().run();
        });
    }
}
