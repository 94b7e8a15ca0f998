package io.trivet.transport.cluster;

import io.vertx.core.Handler;
import io.vertx.core.Promise;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Filters out a false alarm. When a write to a node fails, Vert.x fails an internal promise whose {@code tryFail}
 * always returns false. That throws "Promise already completed", although only a message was lost.
 */
record FailedWriteFilter(Consumer<Throwable> onError) implements Handler<Throwable> {
    @Override
    public void handle(Throwable failure) {
        if (!isFailedWrite(failure)) {
            onError.accept(failure);
        }
    }

    /** The same exception from Trivet's own code is a real bug. */
    private static boolean isFailedWrite(Throwable failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        return failure instanceof IllegalStateException
                && trace.length > 0
                && trace[0].getClassName().equals(Promise.class.getName())
                && trace[0].getMethodName().equals("fail")
                && (hasFrame(trace, "io.vertx.core.eventbus.impl.clustered.OutboundConnection")
                        || hasFrame(trace, "io.vertx.core.net.impl.DelegatingChannelPromise")
                        || !hasFrame(trace, "io.trivet."));
    }

    private static boolean hasFrame(StackTraceElement[] trace, String classPrefix) {
        return Stream.of(trace).anyMatch(frame -> frame.getClassName().startsWith(classPrefix));
    }
}
