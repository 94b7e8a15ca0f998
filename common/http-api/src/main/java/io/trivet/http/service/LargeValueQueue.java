package io.trivet.http.service;

import io.trivet.core.Scheduler;
import io.trivet.core.Scheduler.Cancellable;
import io.trivet.core.StartLoop;
import io.trivet.http.server.DeadlineMargin;
import io.trivet.http.server.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Limits the large values in flight between this gateway and the workers. More would not raise the throughput. They
 * would fill the workers' memory and delay small operations until healthy leaders look frozen.
 */
final class LargeValueQueue {
    /** An unusually slow transfer stops counting, so that an unavailable partition cannot block the others. */
    private static final long MIN_STUCK_MILLIS = 1_000;

    private static final int STUCK_FACTOR = 4;
    private static final long MAX_SAMPLE_MILLIS = 2 * MIN_STUCK_MILLIS;
    private static final int SAMPLES = 4;

    /** A higher average duration means that the workers are busy, and halves the window. */
    private static final long SLOW_MILLIS = 250;

    private static final long REFUSE_WITHIN_MILLIS = 750;

    private final Scheduler scheduler;
    private final long windowBytes;
    private final Supplier<ProblemException> overloaded;
    private final ArrayDeque<Transfer> waiting = new ArrayDeque<>();
    private final StartLoop loop = new StartLoop();
    private long bytesInFlight;

    private long queuedBytes;

    private long averageMillis;

    private record Transfer(long queuedAt, long latestStart, Promise<Void> turn) {}

    /**
     * @param windowBytes no transfer starts while this many bytes are in flight
     */
    LargeValueQueue(Scheduler scheduler, long windowBytes, Supplier<ProblemException> overloaded) {
        this.scheduler = scheduler;
        this.windowBytes = windowBytes;
        this.overloaded = overloaded;
    }

    /**
     * Queues a transfer. If it cannot start in time, it fails as early as possible with a {@link ProblemException}.
     *
     * @param work receives the remaining time in milliseconds
     */
    <T> Future<T> run(long bytes, long timeoutMillis, LongFunction<Future<T>> work) {
        long now = scheduler.nowMillis();
        long maxWaitMillis = timeoutMillis - DeadlineMargin.millis(timeoutMillis, 20, 2 * averageMillis);
        if (maxWaitMillis <= 0) {
            return Future.failedFuture(overloaded.get());
        }
        Transfer transfer = new Transfer(now, now + maxWaitMillis, Promise.promise());
        Cancellable expiry = scheduler.schedule(maxWaitMillis, () -> refuse(transfer));
        transfer.turn.future().onComplete(dequeued -> {
            expiry.cancel();
            queuedBytes -= bytes;
        });
        queuedBytes += bytes;
        Future<T> result = transfer.turn
                .future()
                .compose(turn -> occupy(
                        bytes,
                        now + timeoutMillis,
                        work.apply(Math.max(1, now + timeoutMillis - scheduler.nowMillis()))));
        waiting.add(transfer);
        startNext();
        return result;
    }

    private <T> Future<T> occupy(long bytes, long deadline, Future<T> work) {
        bytesInFlight += bytes;
        long startedAt = scheduler.nowMillis();
        Promise<Void> released = Promise.promise();
        Cancellable stuck =
                scheduler.schedule(Math.max(MIN_STUCK_MILLIS, STUCK_FACTOR * averageMillis), released::tryComplete);
        released.future().onSuccess(free -> {
            stuck.cancel();

            bytesInFlight -= bytes;
            startNext();
        });
        return work.andThen(done -> {
            long took = scheduler.nowMillis() - startedAt;
            // A transfer that ran into its deadline says nothing about the speed of the others.
            boolean ranIntoDeadline = took >= (deadline - startedAt) * 9 / 10;
            if (!ranIntoDeadline) {
                averageMillis += (Math.min(took, MAX_SAMPLE_MILLIS) - averageMillis) / SAMPLES;
            }
            released.tryComplete();
        });
    }

    private long windowBytes() {
        return averageMillis > SLOW_MILLIS ? windowBytes / 2 : windowBytes;
    }

    /** The waiting time is only an estimate, so it rejects only transfers that were queued recently. */
    private boolean shouldRefuse(Transfer last) {
        long expectedStart =
                scheduler.nowMillis() + averageMillis * queuedBytes / Math.max(windowBytes(), bytesInFlight);
        return expectedStart > last.latestStart && scheduler.nowMillis() - last.queuedAt < REFUSE_WITHIN_MILLIS;
    }

    private void refuse(Transfer transfer) {
        waiting.removeLastOccurrence(transfer);
        transfer.turn.fail(overloaded.get());
    }

    private void startNext() {
        loop.runWhile(
                () -> !waiting.isEmpty() && (bytesInFlight < windowBytes() || shouldRefuse(waiting.peekLast())), () -> {
                    if (bytesInFlight < windowBytes()) {
                        waiting.poll().turn.complete();
                    } else {
                        refuse(waiting.peekLast());
                    }
                });
    }
}
