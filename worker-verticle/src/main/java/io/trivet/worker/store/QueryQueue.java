package io.trivet.worker.store;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.UnreadableRowException;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Batches requests into queries, and runs one query at a time. A request never joins a query that is already in flight,
 * so its result is never older than the request.
 */
final class QueryQueue<Q, A> {
    private final Scheduler scheduler;
    private final StatementPacer pacer;
    private final int maxBatchSize;
    private final Function<List<Q>, Future<List<A>>> query;
    private final PostgresResponseTimeout timeout;
    private final Consumer<StoreException> onFailure;
    private final ArrayDeque<Waiting<Q, A>> continuations = new ArrayDeque<>();
    private final ArrayDeque<Waiting<Q, A>> waiting = new ArrayDeque<>();
    private List<Waiting<Q, A>> inFlight = List.of();
    private boolean flushing;
    private boolean closed;

    private record Waiting<Q, A>(Q request, Promise<A> promise) {}

    /** @param query returns one result for each request, in the same order */
    QueryQueue(
            Scheduler scheduler,
            StatementPacer pacer,
            int maxBatchSize,
            Function<List<Q>, Future<List<A>>> query,
            PostgresResponseTimeout timeout,
            Consumer<StoreException> onFailure) {
        this.scheduler = scheduler;
        this.pacer = pacer;
        this.maxBatchSize = maxBatchSize;
        this.query = query;
        this.timeout = timeout;
        this.onFailure = onFailure;
    }

    Future<A> submit(Q request) {
        return submit(request, waiting);
    }

    /** Submits the rest of a partly answered request. It has priority, so that new requests cannot starve it. */
    Future<A> submitContinuation(Q request) {
        return submit(request, continuations);
    }

    private Future<A> submit(Q request, ArrayDeque<Waiting<Q, A>> queue) {
        if (closed) {
            return Future.failedFuture(StoreException.closed());
        }
        Promise<A> promise = Promise.promise();
        queue.add(new Waiting<>(request, promise));
        if (!flushing && inFlight.isEmpty()) {
            flushing = true;
            scheduler.runAtEndOfTurn(this::flush);
        }
        return promise.future();
    }

    private void flush() {
        flushing = false;
        if (closed || !hasWaiting() || !inFlight.isEmpty() || !pacer.mayStart(this::flush)) {
            return;
        }
        inFlight = nextBatch();
        pacer.onStarted(inFlight.size());
        List<Q> requests = new ArrayList<>(inFlight.size());
        inFlight.forEach(item -> requests.add(item.request));
        timeout.onSent();
        long startNanos = System.nanoTime();
        query.apply(requests).onComplete(results -> {
            if (results.succeeded() || results.cause() instanceof UnreadableRowException) {
                complete(results, System.nanoTime() - startNanos);
            } else {
                onFailure.accept(StoreException.from(results.cause()));
            }
        });
    }

    int size() {
        return inFlight.size() + continuations.size() + waiting.size();
    }

    private boolean hasWaiting() {
        return !continuations.isEmpty() || !waiting.isEmpty();
    }

    private List<Waiting<Q, A>> nextBatch() {
        List<Waiting<Q, A>> batch = new ArrayList<>();
        while (hasWaiting() && batch.size() < maxBatchSize) {
            batch.add(continuations.isEmpty() ? waiting.poll() : continuations.poll());
        }
        return batch;
    }

    /** Flushes only after the callbacks have run, so that the requests they trigger share the next query. */
    private void complete(AsyncResult<List<A>> results, long nanos) {
        if (closed) {
            return;
        }
        List<Waiting<Q, A>> done = inFlight;
        inFlight = List.of();
        pacer.onFinished(nanos);
        timeout.onResponse();
        flushing = true;
        try {
            for (int i = 0; i < done.size(); i++) {
                done.get(i)
                        .promise
                        .complete(results.succeeded() ? results.result().get(i) : null, results.cause());
            }
        } finally {
            flush();
        }
    }

    void failAll(StoreException cause) {
        closed = true;
        timeout.cancel();
        List<Waiting<Q, A>> dropped = new ArrayList<>(inFlight);
        dropped.addAll(continuations);
        dropped.addAll(waiting);
        inFlight = List.of();
        continuations.clear();
        waiting.clear();
        dropped.forEach(item -> item.promise.fail(cause));
    }
}
