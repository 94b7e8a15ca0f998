package io.trivet.blocking;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * Calls a listener off the event loop, one call at a time. While it is slow, only the newest state of each key waits.
 */
final class LatestStateListener<T> {
    private final BlockingRuntime runtime;
    private final BiConsumer<String, T> listener;

    private volatile boolean closed;

    // The monitor guards these two fields.
    private Map<String, T> waiting = new LinkedHashMap<>();
    private boolean running;

    LatestStateListener(BlockingRuntime runtime, BiConsumer<String, T> listener) {
        this.runtime = runtime;
        this.listener = Objects.requireNonNull(listener, "listener");
    }

    synchronized void offer(String key, T state) {
        waiting.put(key, state);
        if (!running) {
            running = true;
            runtime.runCallback(this::deliver);
        }
    }

    /** Drops the states that still wait. */
    void close() {
        closed = true;
    }

    private void deliver() {
        for (Map<String, T> next = take(); !next.isEmpty(); next = take()) {
            next.forEach((key, state) -> {
                if (!closed) {
                    BlockingRuntime.logFailureOf(() -> listener.accept(key, state));
                }
            });
        }
    }

    private synchronized Map<String, T> take() {
        Map<String, T> taken = waiting;
        waiting = new LinkedHashMap<>();
        running = !taken.isEmpty();
        return taken;
    }
}
