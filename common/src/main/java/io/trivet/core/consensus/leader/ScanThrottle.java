package io.trivet.core.consensus.leader;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What the leaders of a lane want to know of whole partitions: members are asked for one at a time. Asked by all at
 * once, which is how leaderships begin when a worker is lost, a member would answer none in time, and be asked again.
 *
 * <p>Those of leaders that are not verified yet come first, since lists wait for them, and joiners. After a scan of
 * many rows there is a rest, and the longer it took the longer: a leader can serve without, and clients get the rest of
 * the machine. One of few rows is no work, however long it took on a busy machine.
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
     * Begins it when it has its turn, unless nobody wants to know by then.
     *
     * @param wasSmall whether it turned out to be of few rows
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

    /** Whether whoever comes now has to wait for nobody. */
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

    /** A loop, because what has ended already must not make the stack grow. */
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
