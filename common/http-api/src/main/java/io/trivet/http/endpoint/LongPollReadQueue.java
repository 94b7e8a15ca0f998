package io.trivet.http.endpoint;

import io.trivet.core.StartLoop;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.function.Supplier;

/**
 * Limits the concurrent reads of long polls. One change can wake all of them, and each read holds its own copy of the
 * value. A slow read holds no value yet, so it frees its slot. Otherwise unavailable keys would block all others.
 */
final class LongPollReadQueue {
    private static final int MAX_IN_FLIGHT = 64;
    private static final int MAX_SLOW = 256;
    private static final long SLOW_MILLIS = 200;

    private final Vertx vertx;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private final StartLoop loop = new StartLoop();
    private int inFlight;
    private int slow;

    LongPollReadQueue(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Queues a read. An exception from the supplier fails the returned future. */
    Future<ApiResponse> read(Supplier<Future<ApiResponse>> read) {
        Promise<ApiResponse> response = Promise.promise();
        waiting.add(() -> start(read).onComplete(response));
        startNext();
        return response.future();
    }

    private Future<ApiResponse> start(Supplier<Future<ApiResponse>> read) {
        Slot slot = new Slot();
        Future<ApiResponse> result = Future.succeededFuture().compose(now -> read.get());
        long timer = vertx.setTimer(SLOW_MILLIS, late -> slot.markSlow());
        return result.onComplete(done -> {
            vertx.cancelTimer(timer);
            slot.end();
        });
    }

    private void startNext() {
        loop.runWhile(() -> inFlight < MAX_IN_FLIGHT && !waiting.isEmpty(), () -> {
            inFlight++;
            waiting.poll().run();
        });
    }

    private final class Slot {
        private boolean isSlow;

        void markSlow() {
            if (slow < MAX_SLOW) {
                isSlow = true;
                slow++;
                inFlight--;
                startNext();
            }
        }

        void end() {
            if (isSlow) {
                slow--;
            } else {
                inFlight--;
            }
            startNext();
        }
    }
}
