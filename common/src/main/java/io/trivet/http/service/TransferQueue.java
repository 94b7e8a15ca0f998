package io.trivet.http.service;

import io.trivet.core.Scheduler;
import io.trivet.core.Scheduler.Cancellable;
import io.trivet.http.server.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Lets only a few large values travel between this gateway and the workers at a time. More would not get done faster.
 * They would fill the workers' memory and delay small operations until healthy leaders look frozen.
 */
final class TransferQueue {
    /** A transfer that takes unusually long gives up its place. An unavailable partition must not block the others. */
    private static final long MIN_STUCK_MILLIS = 1_000;

    private static final int STUCK_FACTOR = 4;

    /** If transfers take longer than this, the workers are busy, and get half as many. */
    private static final long SLOW_MILLIS = 250;

    private static final long REFUSE_WITHIN_MILLIS = 750;

    private final Scheduler timing;
    private final long windowBytes;
    private final Supplier<ProblemException> overloaded;
    private final ArrayDeque<Transfer> waiting = new ArrayDeque<>();
    private long underWay;
    private boolean starting;

    /** The bytes that wait, and the time that recent transfers took. Together they tell the waiting time. */
    private long queuedBytes;

    private long averageMillis;

    private record Transfer(long queuedAt, long latestStart, Promise<Void> turn) {}

    /** @param windowBytes no transfer starts while this many bytes are under way */
    TransferQueue(Scheduler timing, long windowBytes, Supplier<ProblemException> overloaded) {
        this.timing = timing;
        this.windowBytes = windowBytes;
        this.overloaded = overloaded;
    }

    /**
     * Fails with a {@link ProblemException} if the transfer cannot start in time, if possible at once.
     *
     * @param work gets the milliseconds that are left
     */
    <T> Future<T> run(long bytes, long timeoutMillis, LongFunction<Future<T>> work) {
        long now = timing.nowMillis();
        // A write that starts just before its deadline would end with an unknown outcome.
        long maxWaitMillis =
                timeoutMillis - Math.max(timeoutMillis / 5, Math.min(timeoutMillis / 2, 2 * averageMillis));
        if (maxWaitMillis <= 0) {
            return Future.failedFuture(overloaded.get());
        }
        Transfer transfer = new Transfer(now, now + maxWaitMillis, Promise.promise());
        Cancellable expiry = timing.schedule(maxWaitMillis, () -> refuse(transfer));
        transfer.turn.future().onComplete(released -> {
            expiry.cancel();
            queuedBytes -= bytes;
        });
        queuedBytes += bytes;
        Future<T> result = transfer.turn
                .future()
                .compose(turn -> occupy(
                        bytes, now + timeoutMillis, work.apply(Math.max(1, now + timeoutMillis - timing.nowMillis()))));
        waiting.add(transfer);
        startNext();
        return result;
    }

    private <T> Future<T> occupy(long bytes, long deadline, Future<T> work) {
        underWay += bytes;
        long startedAt = timing.nowMillis();
        Promise<Void> released = Promise.promise();
        Cancellable stuck =
                timing.schedule(Math.max(MIN_STUCK_MILLIS, STUCK_FACTOR * averageMillis), released::tryComplete);
        released.future().onSuccess(free -> {
            stuck.cancel();

            underWay -= bytes;
            startNext();
        });
        return work.andThen(done -> {
            long took = timing.nowMillis() - startedAt;
            // A transfer that ran into its deadline says nothing about the speed of the others.
            averageMillis += took < (deadline - startedAt) * 9 / 10
                    ? (Math.min(took, 2 * MIN_STUCK_MILLIS) - averageMillis) / 4
                    : 0;
            released.tryComplete();
        });
    }

    private long windowBytes() {
        return averageMillis > SLOW_MILLIS ? windowBytes / 2 : windowBytes;
    }

    /** The waiting time is only an estimate. A transfer that has waited a while keeps its chance. */
    private boolean shouldRefuse(Transfer last) {
        long expectedStart = timing.nowMillis() + averageMillis * queuedBytes / Math.max(windowBytes(), underWay);
        return expectedStart > last.latestStart && timing.nowMillis() - last.queuedAt < REFUSE_WITHIN_MILLIS;
    }

    private void refuse(Transfer transfer) {
        waiting.removeLastOccurrence(transfer);
        transfer.turn.fail(overloaded.get());
    }

    /** A loop instead of recursion: thousands of transfers may end as soon as they start. */
    private void startNext() {
        if (starting) {
            return;
        }
        starting = true;
        try {
            while (underWay < windowBytes() && !waiting.isEmpty()) {
                waiting.poll().turn.complete();
            }
            while (!waiting.isEmpty() && shouldRefuse(waiting.peekLast())) {
                refuse(waiting.peekLast());
            }
        } finally {
            starting = false;
        }
    }
}
