package io.trivet.core;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs an asynchronous action for each item of a collection, and stops at the first failure. */
public final class FutureSequence {
    private static final int BATCH_SIZE = 16;

    private FutureSequence() {}

    public static <T> Future<Void> forEach(Iterable<T> items, Function<T, Future<Void>> action) {
        Iterator<T> left = items.iterator();
        Supplier<Optional<T>> next = () -> left.hasNext() ? Optional.of(left.next()) : Optional.empty();
        return next.get()
                .map(first -> repeat(first, item -> action.apply(item).map(done -> next.get())))
                .orElseGet(Future::succeededFuture);
    }

    /** Runs a few actions at a time. Use this for cheap actions that mostly wait. */
    public static <T> Future<Void> forEachInBatches(List<T> items, Function<T, Future<Void>> action) {
        return forEachInBatches(items, BATCH_SIZE, action);
    }

    public static <T> Future<Void> forEachInBatches(List<T> items, int size, Function<T, Future<Void>> action) {
        List<Integer> starts = IntStream.iterate(0, start -> start < items.size(), start -> start + size)
                .boxed()
                .toList();
        return forEach(starts, start -> {
            List<T> batch = items.subList(start, Math.min(start + size, items.size()));
            return forEachConcurrently(batch, action);
        });
    }

    public static <T> Future<Void> forEachConcurrently(Collection<T> items, Function<T, Future<Void>> action) {
        Future<?> all = Future.all(items.stream().map(action).toList());
        return all.mapEmpty();
    }

    /** Runs the step, and again with its result, until that result is empty. The stack does not grow meanwhile. */
    public static <T> Future<Void> repeat(T first, Function<T, Future<Optional<T>>> step) {
        Promise<Void> done = Promise.promise();
        continueAfter(Future.succeededFuture(Optional.of(first)), step, done);
        return done.future();
    }

    private static <T> void continueAfter(
            Future<Optional<T>> previous, Function<T, Future<Optional<T>>> step, Promise<Void> done) {
        Future<Optional<T>> last = previous;
        while (last.isComplete()) {
            if (last.failed() || last.result().isEmpty()) {
                done.handle(last.mapEmpty());
                return;
            }
            last = Future.succeededFuture(last.result().get()).compose(step);
        }
        Future<Optional<T>> awaited = last;
        awaited.onComplete(result -> continueAfter(awaited, step, done));
    }
}
