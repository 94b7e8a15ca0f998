package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class FailedWriteFilterIT {
    private final BlockingQueue<Throwable> all = new LinkedBlockingQueue<>();
    private final BlockingQueue<Throwable> errors = new LinkedBlockingQueue<>();
    private final Handler<Throwable> unhandled = new FailedWriteFilter(errors::add);
    private Vertx vertx;

    @BeforeEach
    void collectFailures(Vertx vertx) {
        this.vertx = vertx.exceptionHandler(failure -> {
            unhandled.handle(failure);
            all.add(failure);
        });
    }

    /** Behaves like the promise in Vert.x's {@code OutboundDeliveryContext}. */
    private static final class WritePromise implements Promise<Void> {
        @Override
        public boolean tryComplete(Void result) {
            return true;
        }

        @Override
        public boolean tryFail(Throwable cause) {
            return false;
        }

        @Override
        public Future<Void> future() {
            throw new UnsupportedOperationException();
        }
    }

    /** Fails asynchronously on a Vert.x thread. */
    private Future<Void> write() {
        return vertx.executeBlocking(() -> {
            throw new IllegalArgumentException("the receiver has exited");
        });
    }

    @Test
    void ignoresAWriteThatFailsLater() throws Exception {
        write().onComplete(new WritePromise());
        assertEquals("Promise already completed", all.poll(10, TimeUnit.SECONDS).getMessage());
        assertEquals(0, errors.size());
    }

    @Test
    void ignoresAWriteThatFailsAtOnce() {
        unhandled.handle(failedTwice("io.vertx.core.eventbus.impl.clustered.OutboundConnection"));
        assertEquals(0, errors.size());
        unhandled.handle(failedTwice("io.vertx.core.impl.future.FutureImpl"));
        assertEquals(1, errors.size());
    }

    /** Builds an exception whose stack trace passes through a session and the given class. */
    private static Throwable failedTwice(String by) {
        Throwable failure = new IllegalStateException("Promise already completed");
        failure.setStackTrace(Stream.of(Promise.class.getName(), by, ClusterBus.class.getName())
                .map(type -> new StackTraceElement(type, "fail", "", 1))
                .toArray(StackTraceElement[]::new));
        return failure;
    }

    @Test
    void reportsAllOtherExceptions() throws Exception {
        vertx.runOnContext(turn -> {
            throw new IllegalStateException("Promise already completed");
        });
        Promise<Void> twice = Promise.promise();
        twice.fail("once");
        vertx.runOnContext(turn -> twice.fail("twice"));
        for (int i = 0; i < 2; i++) {
            assertEquals(
                    "Promise already completed",
                    errors.poll(10, TimeUnit.SECONDS).getMessage());
        }
    }
}
