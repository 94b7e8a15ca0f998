package io.trivet.shareddata;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.client.Batch;
import io.trivet.client.TrivetClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The operations of maps and counters that need several calls of the client. */
record CompoundOperations(Vertx vertx, TrivetClient client, Duration timeout) {
    private static final int PAGE_KEYS = 500;

    /** Turns an exception into a failure on the caller's context. */
    <T> Future<T> start(Supplier<Future<T>> call) {
        try {
            return call.get();
        } catch (RuntimeException e) {
            return ContextFutures.failedForCaller(vertx, e);
        }
    }

    /**
     * Reads a key and runs a change, and repeats both if the key has changed in between. No attempt starts after the
     * timeout. An unknown outcome is never repeated, because the change could then apply twice.
     *
     * @param change gets the value or null, and the condition for its write
     */
    <T> Future<T> update(String key, BiFunction<Buffer, WriteOptions, Future<T>> change) {
        Promise<T> result = ContextFutures.callerPromise(vertx);
        attempt(key, change, System.nanoTime() + timeout.toNanos(), result);
        return result.future();
    }

    private <T> void attempt(
            String key, BiFunction<Buffer, WriteOptions, Future<T>> change, long deadline, Promise<T> result) {
        start(() -> client.get(key))
                .compose(found -> found.isPresent()
                        ? change.apply(
                                Buffer.buffer(found.get().value()),
                                new WriteOptions().setIfMatch(found.get().etag()))
                        : change.apply(null, new WriteOptions().setIfAbsent()))
                .onComplete(result::complete, cause -> {
                    if (!(cause instanceof ConditionFailedException)) {
                        result.fail(cause);
                    } else if (System.nanoTime() - deadline < 0) {
                        attempt(key, change, deadline, result);
                    } else {
                        result.fail(new NotDoneException(
                                "contention",
                                "Others kept changing '" + key + "'. This call changed nothing. Try again."));
                    }
                });
    }

    Future<Void> forEach(String prefix, boolean values, Consumer<KeyValue> action) {
        return forEachPage(prefix, values, page -> {
            page.forEach(action);
            return Future.succeededFuture();
        });
    }

    /** Once a deletion has been sent, a failure no longer means that nothing has changed. */
    Future<Void> deleteAll(String prefix) {
        AtomicBoolean started = new AtomicBoolean();
        return forEachPage(prefix, false, page -> {
                    started.set(true);
                    return delete(page);
                })
                .recover(cause -> Future.failedFuture(
                        started.get() && cause instanceof TrivetException failure
                                ? partlyDeleted(prefix, failure)
                                : cause));
    }

    private Future<Void> delete(List<KeyValue> page) {
        Batch batch = client.batch();
        page.forEach(entry -> batch.delete(entry.key()));
        return batch.execute()
                .compose(failures -> failures.isEmpty()
                        ? Future.succeededFuture()
                        : Future.failedFuture(failures.values().iterator().next()));
    }

    private static Throwable partlyDeleted(String prefix, TrivetException cause) {
        String message = "Clearing '" + prefix + "' failed (" + cause.type()
                + "). Some entries may be deleted. Clear the map again.";
        return new OutcomeUnknownException(cause.type(), message, cause.problem(), null).initCause(cause);
    }

    private Future<Void> forEachPage(String prefix, boolean values, Function<List<KeyValue>, Future<Void>> action) {
        Promise<Void> done = ContextFutures.callerPromise(vertx);
        nextPage(prefix, new ListOptions().setLimit(PAGE_KEYS).setValues(values), action, done);
        return done.future();
    }

    private void nextPage(
            String prefix, ListOptions options, Function<List<KeyValue>, Future<Void>> action, Promise<Void> done) {
        start(() -> client.list(prefix, options))
                .compose(page -> action.apply(page.entries()).map(page.next()))
                .onComplete(
                        next -> next.ifPresentOrElse(
                                after -> nextPage(prefix, options.setAfter(after), action, done), done::complete),
                        done::fail);
    }
}
