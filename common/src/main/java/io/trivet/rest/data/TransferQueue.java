package io.trivet.rest.data;

import io.trivet.core.Scheduler;
import io.trivet.core.Scheduler.Cancellable;
import io.trivet.rest.http.Refusal;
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

    private static final int STUCK_TIMES_USUAL = 4;

    /** If transfers take longer than this, the workers are busy, and get half as many. */
    private static final long SLOW_MILLIS = 250;

    private static final long REFUSE_WITHIN_MILLIS = 750;

    private final Scheduler timing;
    private final long window;
    private final Supplier<Refusal> overloaded;
    private final ArrayDeque<Transfer> waiting = new ArrayDeque<>();
    private long underWay;
    private boolean starting;

    /** The bytes that wait, and the time that recent transfers took. Together they tell the waiting time. */
    private long queued;

    private long usualMillis;

    private record Transfer(long since, long latestStart, Promise<Void> turn) {}

    /** @param window no transfer starts while this many bytes are under way */
    TransferQueue(Scheduler timing, long window, Supplier<Refusal> overloaded) {
        this.timing = timing;
        this.window = window;
        this.overloaded = overloaded;
    }

    /**
     * Fails with a {@link Refusal} if the transfer cannot start in time, if possible at once.
     *
     * @param work gets the milliseconds that are left
     */
    <T> Future<T> run(long bytes, long timeoutMillis, LongFunction<Future<T>> work) {
        long now = timing.nowMillis();
        // A write that starts just before its deadline would end with an unknown outcome.
        long mayWait = timeoutMillis - Math.max(timeoutMillis / 5, Math.min(timeoutMillis / 2, 2 * usualMillis));
        if (mayWait <= 0) {
            return Future.failedFuture(overloaded.get());
        }
        Transfer transfer = new Transfer(now, now + mayWait, Promise.promise());
        Cancellable expiry = timing.schedule(mayWait, () -> refuse(transfer));
        transfer.turn.future().onComplete(left -> {
            expiry.cancel();
            queued -= bytes;
        });
        queued += bytes;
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
        long begun = timing.nowMillis();
        Promise<Void> left = Promise.promise();
        Cancellable stuck =
                timing.schedule(Math.max(MIN_STUCK_MILLIS, STUCK_TIMES_USUAL * usualMillis), left::tryComplete);
        left.future().onSuccess(free -> {
            stuck.cancel();

            underWay -= bytes;
            startNext();
        });
        return work.andThen(done -> {
            long took = timing.nowMillis() - begun;
            // A transfer that ran into its deadline says nothing about the speed of the others.
            usualMillis +=
                    took < (deadline - begun) * 9 / 10 ? (Math.min(took, 2 * MIN_STUCK_MILLIS) - usualMillis) / 4 : 0;
            left.tryComplete();
        });
    }

    private long window() {
        return usualMillis > SLOW_MILLIS ? window / 2 : window;
    }

    /** The waiting time is only an estimate. A transfer that has waited a while keeps its chance. */
    private boolean shouldRefuse(Transfer last) {
        long expectedStart = timing.nowMillis() + usualMillis * queued / Math.max(window(), underWay);
        return expectedStart > last.latestStart && timing.nowMillis() - last.since < REFUSE_WITHIN_MILLIS;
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
            while (underWay < window() && !waiting.isEmpty()) {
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
