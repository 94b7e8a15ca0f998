package io.trivet.simulation.world;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The process' end of a connection. While as many statements as allowed are under way, calls gather; what has gathered
 * travels in the next statement.
 */
final class SimConnection {
    private final SimScheduler time;
    private final SimBackend backend;
    private final int maxInFlight;
    private final int maxBatch;
    private final Consumer<SimStoreException> onFailure;
    private final ArrayDeque<SimCall<?>> waiting = new ArrayDeque<>();
    private final ArrayDeque<SimStatement> sent = new ArrayDeque<>();
    private boolean flushing;

    /**
     * @param maxInFlight statements under way at once
     * @param maxBatch calls in one statement at most
     */
    SimConnection(
            SimScheduler time,
            SimBackend backend,
            int maxInFlight,
            int maxBatch,
            Consumer<SimStoreException> onFailure) {
        this.time = time;
        this.backend = backend;
        this.maxInFlight = maxInFlight;
        this.maxBatch = maxBatch;
        this.onFailure = onFailure;
    }

    SimBackend backend() {
        return backend;
    }

    <T> Future<T> call(SimCall<T> call) {
        waiting.add(call);
        if (!flushing && sent.size() < maxInFlight) {
            flushing = true;
            time.runAtEndOfTurn(this::flush);
        }
        return call.promise().future();
    }

    private void flush() {
        flushing = false;
        while (!waiting.isEmpty() && sent.size() < maxInFlight) {
            SimStatement statement = new SimStatement(this, nextBatch());
            sent.add(statement);
            backend.receive(statement);
        }
    }

    private List<SimCall<?>> nextBatch() {
        SimCall<?> first = waiting.poll();
        if (first.isExclusive() || waiting.isEmpty()) {
            return List.of(first);
        }
        List<SimCall<?>> calls = new ArrayList<>();
        calls.add(first);
        while (calls.size() < maxBatch && !waiting.isEmpty() && !waiting.peek().isExclusive()) {
            calls.add(waiting.poll());
        }
        return calls;
    }

    /** An answer arrives. What callers ask for in consequence goes into the next statement at once. */
    void onResponse(SimStatement statement) {
        if (backend.isSevered() || sent.peek() != statement) {
            return;
        }
        if (statement.failure().isPresent()) {
            onFailure.accept(statement.failure().get());
            return;
        }
        sent.poll();
        flushing = true;
        statement.calls().forEach(SimCall::complete);
        flush();
    }

    /** Fails everything, in the order in which it was asked for. */
    void failAll(SimStoreException cause) {
        List<SimCall<?>> dropped = new ArrayList<>();
        sent.forEach(statement -> dropped.addAll(statement.calls()));
        dropped.addAll(waiting);
        sent.clear();
        waiting.clear();
        dropped.forEach(call -> call.promise().fail(cause));
    }
}
