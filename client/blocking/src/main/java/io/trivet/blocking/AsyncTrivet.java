package io.trivet.blocking;

import io.trivet.api.KeyHistory;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.KeyVersions;
import io.trivet.api.ListOptions;
import io.trivet.api.ReadOptions;
import io.trivet.api.UndoPlan;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.impl.KeyUpdate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The calls of {@link Trivet} without waiting. Futures complete on a thread for callbacks, where your code may block.
 * Cancelling a future stops the call's retries, but a write may already have been applied.
 */
public final class AsyncTrivet {
    private final KeyCalls calls;

    AsyncTrivet(KeyCalls calls) {
        this.calls = calls;
    }

    /** Reads a key. The result is empty if the key does not exist. */
    public CompletableFuture<Optional<KeyValue>> get(String key) {
        return get(key, new ReadOptions());
    }

    /** Reads a key with another consistency or timeout. */
    public CompletableFuture<Optional<KeyValue>> get(String key, ReadOptions options) {
        return calls.get(key, options).toFuture();
    }

    /** Reads all versions of a key that linked sites wrote concurrently. The result is empty if the key is absent. */
    public CompletableFuture<Optional<KeyVersions>> versions(String key) {
        return versions(key, new ReadOptions());
    }

    /** Reads all versions of a key in a causal session, or with another timeout. */
    public CompletableFuture<Optional<KeyVersions>> versions(String key, ReadOptions options) {
        return calls.versions(key, options).toFuture();
    }

    /** Reads the keys in one transaction. The map has the keys that exist, in the given order. */
    public CompletableFuture<Map<String, KeyValue>> getAll(Collection<String> keys) {
        return calls.getAll(keys).toFuture();
    }

    /** Stores text as UTF-8, and clears the key's expiry. */
    public CompletableFuture<WriteResult> put(String key, String value) {
        return put(key, value, new WriteOptions());
    }

    /** Stores text with conditions or an expiry. The default content type is {@code text/plain}. */
    public CompletableFuture<WriteResult> put(String key, String value, WriteOptions options) {
        return calls.put(key, value, options).toFuture();
    }

    /** Stores bytes. The default content type is {@code application/octet-stream}. */
    public CompletableFuture<WriteResult> put(String key, byte[] value, WriteOptions options) {
        return calls.put(key, value, options).toFuture();
    }

    /** Stores an object as JSON. See {@link JsonCodec}. */
    public CompletableFuture<WriteResult> putJson(String key, @Nullable Object value) {
        return putJson(key, value, new WriteOptions());
    }

    /** Stores an object as JSON, with conditions or an expiry. */
    public CompletableFuture<WriteResult> putJson(String key, @Nullable Object value, WriteOptions options) {
        return calls.putJson(key, value, options).toFuture();
    }

    /** Deletes a key, and returns whether it existed. */
    public CompletableFuture<Boolean> delete(String key) {
        return delete(key, new WriteOptions());
    }

    /** Deletes a key if the conditions in the options hold, and returns whether it existed. */
    public CompletableFuture<Boolean> delete(String key, WriteOptions options) {
        return calls.delete(key, options).toFuture();
    }

    /** Adds to a counter, and returns the sum. An absent key counts as 0. */
    public CompletableFuture<Long> increment(String key, long delta) {
        return increment(key, delta, new WriteOptions());
    }

    /** Adds to a counter, and returns the sum. With the options {@code ttl} and {@code max}, this is a rate limit. */
    public CompletableFuture<Long> increment(String key, long delta, WriteOptions options) {
        return calls.increment(key, delta, options).toFuture();
    }

    /** Sets a new expiry, and keeps the value and the ETag. An absent key fails with the type {@code no-such-key}. */
    public CompletableFuture<WriteResult> touch(String key, Duration ttl) {
        return touch(key, ttl, new WriteOptions());
    }

    /** Sets a new expiry if the conditions in the options hold. */
    public CompletableFuture<WriteResult> touch(String key, Duration ttl, WriteOptions options) {
        return calls.touch(key, ttl, options).toFuture();
    }

    /** Counts the keys that start with the prefix. The count is not a snapshot. */
    public CompletableFuture<Long> count(String prefix) {
        return count(prefix, null, null);
    }

    /** Counts only the keys in a {@link ListOptions#setRange range}. */
    public CompletableFuture<Long> count(String prefix, @Nullable String start, @Nullable String end) {
        return calls.count(prefix, start, end).toFuture();
    }

    /** Deletes the keys that start with the prefix, one by one, and returns their number. You can repeat this call. */
    public CompletableFuture<Long> deletePrefix(String prefix) {
        return deletePrefix(prefix, null, null);
    }

    /** Deletes only the keys in a {@link ListOptions#setRange range}. */
    public CompletableFuture<Long> deletePrefix(String prefix, @Nullable String start, @Nullable String end) {
        return calls.deletePrefix(prefix, start, end).toFuture();
    }

    /** Reads a JSON value as an object. The result is empty if the key does not exist. */
    public <T> CompletableFuture<Optional<T>> getJson(String key, Class<T> type) {
        return map(get(key), found -> found.map(entry -> calls.parse(entry, new JsonType<>(type))));
    }

    /** Creates a key as {@link Trivet#putOwned} does. Cancelling the future deletes the key again. */
    public CompletableFuture<Lease> putOwned(String key, String value, Duration lease) {
        BlockingRuntime runtime = calls.runtime();
        var creation = runtime.client().putOwned(key, value, lease).map(owned -> new Lease(runtime, key, owned));
        Runnable cancel = () -> creation.onSuccess(Lease::releaseAsync);
        return runtime.track("put-owned", key, creation, cancel).toFuture();
    }

    /** Updates a value as {@link Trivet#update(String, Class, Function)} does. The function may block. */
    public <T> CompletableFuture<@Nullable T> update(
            String key, Class<T> type, Function<Optional<T>, @Nullable T> change) {
        return update(key, new JsonType<>(type), change);
    }

    /** Updates a value of a generic type. */
    public <T> CompletableFuture<@Nullable T> update(
            String key, JsonType<T> type, Function<Optional<T>, @Nullable T> change) {
        return map(updateAll(List.of(key), type, KeyUpdate.ofOne(key, change)), values -> values.get(key));
    }

    /** Updates the keys in one transaction. The function changes a map of those that exist. */
    public <T> CompletableFuture<Map<String, T>> updateAll(
            Collection<String> keys, Class<T> type, Consumer<Map<String, T>> change) {
        return updateAll(keys, new JsonType<>(type), change);
    }

    /** Updates several values of a generic type. */
    public <T> CompletableFuture<Map<String, T>> updateAll(
            Collection<String> keys, JsonType<T> type, Consumer<Map<String, T>> change) {
        CompletableFuture<Map<String, T>> result = new CompletableFuture<>();
        attempt(calls.newUpdate(keys, type, change), result);
        return result;
    }

    private <T> void attempt(KeyUpdate<T> update, CompletableFuture<Map<String, T>> result) {
        Executor callbacks = calls.runtime()::runCallback;
        cancelWith(result, getAll(update.keys()))
                .thenComposeAsync(
                        read -> cancelWith(result, calls.write(update, read).toFuture()), callbacks)
                .thenAccept(values -> values.ifPresentOrElse(result::complete, () -> attempt(update, result)))
                .exceptionally(wrapped -> {
                    result.completeExceptionally(wrapped.getCause());
                    return null;
                });
    }

    private static <T, R> CompletableFuture<R> map(CompletableFuture<T> call, Function<T, R> mapper) {
        CompletableFuture<R> result = call.thenApply(mapper);
        cancelWith(result, call);
        return result;
    }

    /** Returns the step, which ends as soon as the application has given up the result. */
    private static <T> CompletableFuture<T> cancelWith(CompletableFuture<?> result, CompletableFuture<T> step) {
        result.whenComplete((value, failure) -> step.cancel(false));
        return step;
    }

    /** Returns one page of the keys that start with the prefix, in byte order. */
    public CompletableFuture<KeyPage> list(String prefix, ListOptions options) {
        return calls.page(prefix, options).toFuture();
    }

    /** Reads a key's versions as {@link Trivet#history} does. */
    public CompletableFuture<KeyHistory> history(String key) {
        return calls.history(key).toFuture();
    }

    /** Plans an undo as {@link Trivet#planUndo} does. */
    public CompletableFuture<UndoPlan> planUndo(String key, boolean isPrefix, @Nullable String to) {
        return calls.planUndo(key, isPrefix, to).toFuture();
    }

    /** Applies a plan as {@link Trivet#undo} does. */
    public CompletableFuture<List<String>> undo(UndoPlan plan) {
        return calls.undo(plan).toFuture();
    }
}
