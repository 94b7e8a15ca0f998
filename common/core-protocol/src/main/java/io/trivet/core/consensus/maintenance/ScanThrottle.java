package io.trivet.core.consensus.maintenance;

import io.trivet.core.Scheduler;
import io.trivet.core.StartLoop;
import io.trivet.core.consensus.election.ConsensusException;
import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Runs the background scans of a lane's leaders one page at a time, and lets them yield to clients.
 *
 * <p>While the lane serves clients, a pause follows each page, unless a purge waits for the scans. The pause is
 * proportional to the page's duration, so the scans slow down further on a saturated cluster. They never stop.
 *
 * <p>Verification is urgent, because key listings and replica changes wait for it. Its pages skip the pauses, and do
 * not wait for other scans, whose replica may be frozen.
 */
final class ScanThrottle {
    private static final Cooldown COOLDOWN = new Cooldown(2, 500);

    /** A lane with at most one operation in this time counts as idle. */
    private static final int IDLE_MILLIS_PER_OPERATION = 10;

    /** The first pages show how fast the databases are. */
    private static final int FIRST_URGENT_PAGES = 8;

    /** After a failover, each of many partitions has a few small pages, whose time is mostly a round trip. */
    private static final int MAX_URGENT_PAGES = 64;

    /** Pages that take much longer are sent again, and so delay each other further. */
    private static final long TARGET_PAGE_MILLIS = 800;

    private final Scheduler scheduler;
    private final LongSupplier operations;
    private final BooleanSupplier isAwaited;
    private final ArrayDeque<Scan> urgent = new ArrayDeque<>();
    private final ArrayDeque<Scan> waiting = new ArrayDeque<>();
    private final StartLoop loop = new StartLoop();
    private final Map<Class<?>, Integer> urgentLimits = new HashMap<>();
    private final Limit running;
    private final Limit runningUrgent;
    private boolean paused;

    private record Scan(BooleanSupplier hasEnded, BooleanSupplier mayStart, Promise<?> result, Runnable start) {
        boolean failIfEnded() {
            return hasEnded.getAsBoolean() && result.tryFail(ConsensusException.LEADERSHIP_ENDED);
        }
    }

    /**
     * @param operations counts the client operations of the lane
     * @param isAwaited whether other work waits for the scans, so that they must not pause
     */
    ScanThrottle(Scheduler scheduler, LimitRegistry limits, LongSupplier operations, BooleanSupplier isAwaited) {
        this.scheduler = scheduler;
        this.operations = operations;
        this.isAwaited = isAwaited;
        this.running = limits.open(LimitName.BACKGROUND_SCANS, 1);
        this.runningUrgent = limits.open(LimitName.VERIFICATION_SCANS, MAX_URGENT_PAGES);
    }

    /** Queues a scan. The scan is skipped if its ballot or its purpose has ended by then. */
    <T> Future<T> submit(BooleanSupplier hasEnded, Supplier<Future<T>> scan) {
        Promise<T> promise = Promise.promise();
        if (!running.hasRoom(1)) {
            running.overflow();
        }
        waiting.add(new Scan(hasEnded, this::isIdle, promise, () -> {
            long startMillis = scheduler.nowMillis();
            long operationsBefore = operations.getAsLong();
            running.add(1);
            scan.get().onComplete(result -> {
                running.release(1);
                pauseAfter(scheduler.nowMillis() - startMillis, operations.getAsLong() - operationsBefore);
                startNext();
                promise.handle(result);
            });
        }));
        startNext();
        return promise.future();
    }

    /** @param kind each kind of page has its own limit, because a quick page of keys says nothing about a digest */
    <T> Future<T> submitUrgent(BooleanSupplier hasEnded, Class<?> kind, Supplier<Future<T>> scan) {
        Promise<T> promise = Promise.promise();
        BooleanSupplier mayStart = () ->
                runningUrgent.hasRoom(1) && runningUrgent.used() < urgentLimits.getOrDefault(kind, FIRST_URGENT_PAGES);
        if (!mayStart.getAsBoolean()) {
            runningUrgent.refuse();
        }
        urgent.add(new Scan(hasEnded, mayStart, promise, () -> {
            long startMillis = scheduler.nowMillis();
            runningUrgent.add(1);
            long pages = runningUrgent.used();
            scan.get().onComplete(result -> {
                runningUrgent.release(1);
                urgentLimits.put(kind, limitAfter(pages, scheduler.nowMillis() - startMillis));
                startNext();
                promise.handle(result);
                if (runningUrgent.used() == 0) {
                    urgentLimits.clear();
                }
            });
        }));
        startNext();
        return promise.future();
    }

    /** Allows as many pages at once as the replicas answer within the target time, at the rate just measured. */
    private static int limitAfter(long pages, long elapsedMillis) {
        long inTargetTime = pages * TARGET_PAGE_MILLIS / Math.max(1, elapsedMillis);
        return Math.clamp(inTargetTime, 1, MAX_URGENT_PAGES);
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
        return running.used() == 0 && !paused && runningUrgent.used() == 0;
    }

    private void pauseAfter(long elapsedMillis, long servedOperations) {
        boolean isBusy = elapsedMillis > 0 && servedOperations > 1 + elapsedMillis / IDLE_MILLIS_PER_OPERATION;
        paused = isBusy && !isAwaited.getAsBoolean();
        if (paused) {
            scheduler.schedule(COOLDOWN.millisAfter(elapsedMillis), () -> {
                paused = false;
                startNext();
            });
        }
    }

    private ArrayDeque<Scan> nextQueue() {
        return urgent.isEmpty() ? waiting : urgent;
    }

    private void startNext() {
        loop.runWhile(
                () -> !nextQueue().isEmpty() && nextQueue().element().mayStart.getAsBoolean(), () -> {
                    Scan next = nextQueue().remove();
                    if (!next.result.future().isComplete() && !next.failIfEnded()) {
                        next.start.run();
                    }
                });
    }
}
