package io.trivet.simulation.world;

import io.trivet.fixture.SimScheduler;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Models the client side of a database connection. Calls that wait for a free slot are batched into one statement. */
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
     * @param maxInFlight the limit on statements in flight
     * @param maxBatch the limit on calls in one statement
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

    /** Completes the statement's calls. New calls made by their listeners go straight into the next statement. */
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

    /** Fails all calls in the order in which they were made. */
    void failAll(SimStoreException cause) {
        List<SimCall<?>> dropped = new ArrayList<>();
        sent.forEach(statement -> dropped.addAll(statement.calls()));
        dropped.addAll(waiting);
        sent.clear();
        waiting.clear();
        dropped.forEach(call -> call.promise().fail(cause));
    }
}
