package io.trivet.http.endpoint;

import io.trivet.http.server.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.function.Supplier;

/**
 * The reads of those who wait for a key. One change can wake all of them at once, and each gets a value of its own: so
 * the others have to wait for their turn. A read that takes long gives its turn away, for it has no value yet: keys
 * that cannot be read for a while must not keep others from being read.
 */
final class KeyWaitReadQueue {
    private static final int MAX_IN_FLIGHT = 64;
    private static final int MAX_SLOW = 256;
    private static final long SLOW_MILLIS = 200;

    private final Vertx vertx;
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private int underWay;
    private int slow;
    private boolean starting;

    KeyWaitReadQueue(Vertx vertx) {
        this.vertx = vertx;
    }

    /** What it throws is a failed answer, as if it had come later. */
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

    /** A loop, for very many may be over as soon as they begin. */
    private void startNext() {
        if (starting) {
            return;
        }
        starting = true;
        try {
            while (underWay < MAX_IN_FLIGHT && !waiting.isEmpty()) {
                underWay++;
                waiting.poll().run();
            }
        } finally {
            starting = false;
        }
    }

    private final class Slot {
        private boolean isSlow;

        void markSlow() {
            if (slow < MAX_SLOW) {
                isSlow = true;
                slow++;
                underWay--;
                startNext();
            }
        }

        void end() {
            if (isSlow) {
                slow--;
            } else {
                underWay--;
            }
            startNext();
        }
    }
}
