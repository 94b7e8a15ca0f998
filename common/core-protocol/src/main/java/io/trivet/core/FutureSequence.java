package io.trivet.core;

import io.vertx.core.Future;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Runs an asynchronous action for each item of a collection, and stops at the first failure. */
public final class FutureSequence {
    private static final int BATCH_SIZE = 16;

    private FutureSequence() {}

    public static <T> Future<Void> forEach(Iterable<T> items, Function<T, Future<Void>> action) {
        return next(items.iterator(), action);
    }

    /** Runs a few actions at a time. Use this for cheap actions that mostly wait. */
    public static <T> Future<Void> forEachInBatches(List<T> items, Function<T, Future<Void>> action) {
        List<Integer> starts = IntStream.iterate(0, start -> start < items.size(), start -> start + BATCH_SIZE)
                .boxed()
                .toList();
        return forEach(starts, start -> {
            List<T> batch = items.subList(start, Math.min(start + BATCH_SIZE, items.size()));
            return forEachConcurrently(batch, action);
        });
    }

    public static <T> Future<Void> forEachConcurrently(Collection<T> items, Function<T, Future<Void>> action) {
        Future<?> all = Future.all(items.stream().map(action).toList());
        return all.mapEmpty();
    }

    private static <T> Future<Void> next(Iterator<T> items, Function<T, Future<Void>> action) {
        // Loop over futures that are already complete, so that a long sequence does not overflow the stack.
        while (items.hasNext()) {
            Future<Void> done = action.apply(items.next());
            if (!done.isComplete()) {
                return done.compose(v -> next(items, action));
            }
            if (done.failed()) {
                return done;
            }
        }
        return Future.succeededFuture();
    }
}
