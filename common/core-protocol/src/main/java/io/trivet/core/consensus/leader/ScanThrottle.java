package io.trivet.core.consensus.leader;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs the partition scans of a lane's leaders one at a time. After a failover, many leaders start together, and
 * concurrent scans would all time out.
 *
 * <p>Verification is urgent, because key listings and replica changes wait for it. A cooldown after each large scan
 * leaves capacity for clients.
 */
final class ScanThrottle {
    private static final Cooldown COOLDOWN = new Cooldown(4, 500);

    private final Scheduler scheduler;
    private final ArrayDeque<Runnable> urgent = new ArrayDeque<>();
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private boolean busy;
    private boolean starting;

    ScanThrottle(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Queues a scan. The scan is skipped if the proposer ends first.
     *
     * @param wasSmall whether the result covers so few rows that no cooldown is needed
     */
    <T> Future<T> submit(Proposer proposer, boolean isUrgent, Supplier<Future<T>> scan, Predicate<T> wasSmall) {
        Promise<T> promise = Promise.promise();
        (isUrgent ? urgent : waiting).add(() -> {
            long startMillis = scheduler.nowMillis();
            Future<T> running =
                    proposer.hasEnded() ? Future.failedFuture(ConsensusException.LEADERSHIP_ENDED) : scan.get();
            running.onComplete(result -> {
                coolDown(
                        result.succeeded() && wasSmall.test(result.result()) ? 0 : scheduler.nowMillis() - startMillis);
                promise.handle(result);
            });
        });
        startNext();
        return promise.future();
    }

    boolean isIdle() {
        return !busy;
    }

    private void coolDown(long elapsedMillis) {
        long pauseMillis = COOLDOWN.millisAfter(elapsedMillis);
        if (pauseMillis > 0) {
            scheduler.schedule(pauseMillis, this::release);
        } else {
            release();
        }
    }

    private void release() {
        busy = false;
        startNext();
    }

    /** Loops instead of recursing, so that scans that complete immediately do not overflow the stack. */
    private void startNext() {
        if (starting) {
            return;
        }
        starting = true;
        while (!busy && !(urgent.isEmpty() && waiting.isEmpty())) {
            busy = true;
            (urgent.isEmpty() ? waiting : urgent).poll().run();
        }
        starting = false;
    }
}
