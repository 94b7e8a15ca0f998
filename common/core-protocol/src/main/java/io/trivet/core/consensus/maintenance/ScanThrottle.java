package io.trivet.core.consensus.maintenance;

import io.trivet.core.Scheduler;
import io.trivet.core.StartLoop;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs the background scans of a lane's leaders one page at a time, and lets them yield to clients.
 *
 * <p>While the lane serves clients, a pause follows each page. The pause is proportional to the page's duration. On a
 * saturated cluster, each page takes longer, so the scans slow down further. They never stop.
 *
 * <p>Verification is urgent, because key listings and replica changes wait for it. Its pages skip the pauses, and do
 * not wait for other scans, whose replica may be frozen.
 */
final class ScanThrottle {
    private static final Cooldown COOLDOWN = new Cooldown(2, 500);

    /** A lane with at most one operation in this time counts as idle. */
    private static final int IDLE_MILLIS_PER_OPERATION = 10;

    /** After a failover, each of many partitions has one small page, whose time is mostly a round trip. */
    private static final int MAX_URGENT_PAGES = 4;

    /** Slower pages wait for the database. Several of them would be sent again, and so delay each other further. */
    private static final long SLOW_PAGE_MILLIS = 250;

    private final Scheduler scheduler;
    private final LongSupplier operations;
    private final ArrayDeque<Scan> urgent = new ArrayDeque<>();
    private final ArrayDeque<Scan> waiting = new ArrayDeque<>();
    private final StartLoop loop = new StartLoop();
    private int runningUrgent;
    private int urgentLimit = MAX_URGENT_PAGES;
    private boolean running;
    private boolean paused;

    private record Scan(BooleanSupplier hasEnded, Promise<?> result, Runnable start) {
        boolean failIfEnded() {
            return hasEnded.getAsBoolean() && result.tryFail(ConsensusException.LEADERSHIP_ENDED);
        }
    }

    /** @param operations counts the client operations of the lane */
    ScanThrottle(Scheduler scheduler, LongSupplier operations) {
        this.scheduler = scheduler;
        this.operations = operations;
    }

    /** Queues a scan. The scan is skipped if its ballot or its purpose has ended by then. */
    <T> Future<T> submit(BooleanSupplier hasEnded, boolean isUrgent, Supplier<Future<T>> scan) {
        Promise<T> promise = Promise.promise();
        (isUrgent ? urgent : waiting).add(new Scan(hasEnded, promise, () -> {
            long startMillis = scheduler.nowMillis();
            long operationsBefore = operations.getAsLong();
            setRunning(isUrgent, true);
            scan.get().onComplete(result -> {
                setRunning(isUrgent, false);
                if (!isUrgent) {
                    pauseAfter(scheduler.nowMillis() - startMillis, operations.getAsLong() - operationsBefore);
                } else if (urgent.isEmpty() && runningUrgent == 0) {
                    urgentLimit = MAX_URGENT_PAGES;
                } else if (scheduler.nowMillis() - startMillis >= SLOW_PAGE_MILLIS) {
                    urgentLimit = 1;
                }
                startNext();
                promise.handle(result);
            });
        }));
        startNext();
        return promise.future();
    }

    private void setRunning(boolean isUrgent, boolean runs) {
        if (isUrgent) {
            runningUrgent += runs ? 1 : -1;
        } else {
            running = runs;
        }
    }

    /** Fails the waiting scans of ended ballots now. Their leaders cannot start a verification before that. */
    void dropEnded() {
        for (Scan scan : List.copyOf(waiting)) {
            if (scan.failIfEnded()) {
                waiting.remove(scan);
            }
        }
    }

    boolean isIdle() {
        return !running && !paused && runningUrgent == 0;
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
        loop.runWhile(() -> urgent.isEmpty() ? isIdle() && !waiting.isEmpty() : runningUrgent < urgentLimit, () -> {
            Scan next = (urgent.isEmpty() ? waiting : urgent).remove();
            if (!next.result.future().isComplete() && !next.failIfEnded()) {
                next.start.run();
            }
        });
    }
}
