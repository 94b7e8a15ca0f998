package io.trivet.blocking;

import io.trivet.api.KeyEvent;
import io.trivet.api.KeyHistory;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.KeyVersions;
import io.trivet.api.ListOptions;
import io.trivet.api.LockOptions;
import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.ReadOptions;
import io.trivet.api.UndoPlan;
import io.trivet.api.ViewOptions;
import io.trivet.api.WatchOptions;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.KeyView;
import io.trivet.client.KeyWatch;
import io.trivet.client.Registration;
import io.trivet.client.impl.KeyUpdate;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client of a Trivet cluster with plain, blocking methods. Create one, share it between threads, and close it at the
 * end. Your code never runs on the client's event loop, so slow code cannot delay other calls or cost you a lock.
 *
 * <p>A call has one of three outcomes within its timeout. It succeeds, throws a {@link NotDoneException}, or throws an
 * {@link OutcomeUnknownException}. A write is applied at most once, however often the client retries it. An interrupt
 * ends a call with the type {@code cancelled}, and the thread stays interrupted.
 */
public final class Trivet implements AutoCloseable {
    private static final int PAGE_KEYS = 1_000;

    private final BlockingRuntime runtime;
    private final KeyCalls calls;

    Trivet(BlockingRuntime runtime, JsonCodec json) {
        this.runtime = runtime;
        this.calls = new KeyCalls(runtime, json);
    }

    /** Creates a client from URLs such as {@code http://localhost:8000}, without waiting for the cluster. */
    public static Trivet create(String... urls) {
        return builder(urls).build();
    }

    /** Starts a client with other options. An argument may contain several URLs, separated by commas. */
    public static TrivetBuilder builder(String... urls) {
        return new TrivetBuilder(urls);
    }

    /** Returns the same calls with {@link CompletableFuture}. */
    public AsyncTrivet async() {
        return new AsyncTrivet(calls);
    }

    /** Reads a key. The result is empty if the key does not exist. */
    public Optional<KeyValue> get(String key) {
        return get(key, new ReadOptions());
    }

    /** Reads a key with another consistency or timeout. */
    public Optional<KeyValue> get(String key, ReadOptions options) {
        return calls.get(key, options).await();
    }

    /** Reads all versions of a key that linked sites wrote concurrently. The result is empty if the key is absent. */
    public Optional<KeyVersions> versions(String key) {
        return versions(key, new ReadOptions());
    }

    /** Reads all versions of a key in a causal session, or with another timeout. */
    public Optional<KeyVersions> versions(String key, ReadOptions options) {
        return calls.versions(key, options).await();
    }

    /** Reads the keys in one transaction. The map has the keys that exist, in the given order. */
    public Map<String, KeyValue> getAll(Collection<String> keys) {
        return calls.getAll(keys).await();
    }

    /** Stores text as UTF-8, and clears the key's expiry. */
    public WriteResult put(String key, String value) {
        return put(key, value, new WriteOptions());
    }

    /** Stores text with conditions or an expiry. The default content type is {@code text/plain}. */
    public WriteResult put(String key, String value, WriteOptions options) {
        return calls.put(key, value, options).await();
    }

    /** Stores bytes. The default content type is {@code application/octet-stream}. */
    public WriteResult put(String key, byte[] value, WriteOptions options) {
        return calls.put(key, value, options).await();
    }

    /** Stores an object as JSON. See {@link JsonCodec}. */
    public WriteResult putJson(String key, @Nullable Object value) {
        return putJson(key, value, new WriteOptions());
    }

    /** Stores an object as JSON, with conditions or an expiry. */
    public WriteResult putJson(String key, @Nullable Object value, WriteOptions options) {
        return calls.putJson(key, value, options).await();
    }

    /**
     * Creates a key that the client keeps alive until you close it. An existing key fails the call's condition.
     *
     * @param lease from 1 s to one day; the key disappears within this time after a crash
     */
    public Lease putOwned(String key, String value, Duration lease) {
        var creation = runtime.client().putOwned(key, value, lease);
        return new Lease(runtime, key, runtime.own("put-owned", key, creation, io.trivet.client.Lease::release));
    }

    /**
     * Keeps an owned key, and creates it again after each loss. The call returns after the first attempt, and fails
     * only for a mistake such as a missing permission. The client logs when it loses or regains the key.
     */
    public BlockingRegistration register(String key, String value, Duration lease) {
        var start = runtime.client().register(key, value, lease);
        return new BlockingRegistration(runtime, key, runtime.own("register", key, start, Registration::release));
    }

    /** Deletes a key, and returns whether it existed. */
    public boolean delete(String key) {
        return delete(key, new WriteOptions());
    }

    /** Deletes a key if the conditions in the options hold, and returns whether it existed. */
    public boolean delete(String key, WriteOptions options) {
        return calls.delete(key, options).await();
    }

    /** Adds to a counter, and returns the sum. An absent key counts as 0. */
    public long increment(String key, long delta) {
        return increment(key, delta, new WriteOptions());
    }

    /** Adds to a counter, and returns the sum. With the options {@code ttl} and {@code max}, this is a rate limit. */
    public long increment(String key, long delta, WriteOptions options) {
        return calls.increment(key, delta, options).await();
    }

    /** Sets a new expiry, and keeps the value and the ETag. An absent key fails with the type {@code no-such-key}. */
    public WriteResult touch(String key, Duration ttl) {
        return touch(key, ttl, new WriteOptions());
    }

    /** Sets a new expiry if the conditions in the options hold. */
    public WriteResult touch(String key, Duration ttl, WriteOptions options) {
        return calls.touch(key, ttl, options).await();
    }

    /** Counts the keys that start with the prefix. The count is not a snapshot. */
    public long count(String prefix) {
        return count(prefix, null, null);
    }

    /** Counts only the keys in a {@link ListOptions#setRange range}. */
    public long count(String prefix, @Nullable String start, @Nullable String end) {
        return calls.count(prefix, start, end).await();
    }

    /** Deletes the keys that start with the prefix, one by one, and returns their number. You can repeat this call. */
    public long deletePrefix(String prefix) {
        return deletePrefix(prefix, null, null);
    }

    /** Deletes only the keys in a {@link ListOptions#setRange range}. */
    public long deletePrefix(String prefix, @Nullable String start, @Nullable String end) {
        return calls.deletePrefix(prefix, start, end).await();
    }

    /** Reads a JSON value as an object. The result is empty if the key does not exist. */
    public <T> Optional<T> getJson(String key, Class<T> type) {
        return get(key).map(entry -> parseJson(entry, type));
    }

    /** Reads a JSON value with its ETag. The result is empty if the key does not exist. */
    public <T> Optional<JsonEntry<T>> getJsonEntry(String key, Class<T> type) {
        return getJsonEntry(key, new JsonType<>(type));
    }

    /** Reads a value of a generic type with its ETag. */
    public <T> Optional<JsonEntry<T>> getJsonEntry(String key, JsonType<T> type) {
        return get(key).map(entry -> new JsonEntry<>(parseJson(entry, type), entry.etag()));
    }

    /**
     * Stores and returns the function's result for a JSON value that does not expire. Null deletes the key.
     * The function runs again after a conflict, so it must have no side effects.
     */
    public <T> @Nullable T update(String key, Class<T> type, Function<Optional<T>, @Nullable T> change) {
        return update(key, new JsonType<>(type), change);
    }

    /** Updates a value of a generic type. */
    public <T> @Nullable T update(String key, JsonType<T> type, Function<Optional<T>, @Nullable T> change) {
        return updateAll(List.of(key), type, KeyUpdate.ofOne(key, change)).get(key);
    }

    /** Updates the keys in one transaction. The function changes a map of those that exist. */
    public <T> Map<String, T> updateAll(Collection<String> keys, Class<T> type, Consumer<Map<String, T>> change) {
        return updateAll(keys, new JsonType<>(type), change);
    }

    /** Updates several values of a generic type. */
    public <T> Map<String, T> updateAll(Collection<String> keys, JsonType<T> type, Consumer<Map<String, T>> change) {
        KeyUpdate<T> update = calls.newUpdate(keys, type, change);
        Optional<Map<String, T>> values;
        do {
            values = calls.write(update, getAll(keys)).await();
        } while (values.isEmpty());
        return values.get();
    }

    /** Converts a value from a read, a list or a watch. Other content gives an {@link IllegalArgumentException}. */
    public <T> @Nullable T parseJson(KeyValue entry, Class<T> type) {
        return parseJson(entry, new JsonType<>(type));
    }

    /** Converts a value to a generic type. */
    public <T> @Nullable T parseJson(KeyValue entry, JsonType<T> type) {
        return calls.parse(entry, type);
    }

    /** Converts one of a key's {@link #versions}. Other content gives an {@link IllegalArgumentException}. */
    public <T> @Nullable T parseJson(KeyVersions.Version version, Class<T> type) {
        return calls.parse("the site " + version.site(), version.value(), new JsonType<>(type));
    }

    /** Returns the keys that start with the prefix, in byte order. The iterator reads each page when it needs it. */
    public Iterable<KeyValue> list(String prefix) {
        return list(prefix, new ListOptions().setLimit(PAGE_KEYS));
    }

    /** Returns one page of a list, with its folders. */
    public KeyPage page(String prefix, ListOptions options) {
        return calls.page(prefix, options).await();
    }

    /** Waits up to 30 s until a snapshot from {@link #page} changes. Returns the new snapshot, or {@code known}. */
    public KeyPage waitForChange(String prefix, ListOptions options, KeyPage known, Duration wait) {
        return calls.waitForChange(prefix, options, known, wait).await();
    }

    /** Lists keys with other options. The limit is the size of each page. */
    public Iterable<KeyValue> list(String prefix, ListOptions options) {
        if (options.getDelimiter() != null) {
            throw new IllegalArgumentException("list() cannot return folders. Use page() with a delimiter.");
        }
        ListOptions first = new ListOptions(options);
        return () -> new KeyIterator(calls, prefix, new ListOptions(first));
    }

    /** Reads a key's versions. The call fails with the type {@code no-history} unless a history rule covers the key. */
    public KeyHistory history(String key) {
        return calls.history(key).await();
    }

    /** Plans the undo of a key or prefix to an ISO time, to a time ago such as "10m", or with null by one version. */
    public UndoPlan planUndo(String key, boolean isPrefix, @Nullable String to) {
        return calls.planUndo(key, isPrefix, to).await();
    }

    /** Applies a plan, and returns the keys that are not undone. A key that has changed since fails an atomic plan. */
    public List<String> undo(UndoPlan plan) {
        return calls.undo(plan).await();
    }

    /** Returns an empty batch, which sends many operations in few requests. */
    public BlockingBatch batch() {
        return new BlockingBatch(runtime);
    }

    /** Returns an empty transaction, which checks, reads and writes several keys at one moment. */
    public BlockingTransaction transaction() {
        return new BlockingTransaction(calls);
    }

    /** Watches the keys that start with the prefix. The watch covers every change after this method has returned. */
    public Subscription watch(String prefix, Consumer<KeyEvent> listener) {
        return watch(prefix, new WatchOptions(), listener);
    }

    /** Watches with other options. The listener gets one event at a time, and the watch waits for it. */
    public Subscription watch(String prefix, WatchOptions options, Consumer<KeyEvent> listener) {
        Objects.requireNonNull(listener, "listener");
        KeyWatch watch = runtime.open("watch", prefix, runtime.client().watch(prefix, options), KeyWatch::close);
        Promise<Void> ended = Promise.promise();
        watch.pause()
                .exceptionHandler(ended::tryFail)
                .endHandler(ended::tryComplete)
                .handler(event -> runtime.runCallback(() -> {
                    BlockingRuntime.logFailureOf(() -> listener.accept(event));
                    watch.fetch(1);
                }))
                .fetch(1);
        return new Subscription(runtime, ended.future(), watch::close);
    }

    /** Loads the keys that start with the prefix into a local map that stays current. */
    public BlockingView view(String prefix) {
        return view(prefix, new ViewOptions());
    }

    /** Loads a view with other limits. */
    public BlockingView view(String prefix, ViewOptions options) {
        return new BlockingView(
                runtime, runtime.open("view", prefix, runtime.client().view(prefix, options), KeyView::close));
    }

    /** Returns the lock with this name and a lease of 15 s. */
    public BlockingLock lock(String name) {
        return lock(name, new LockOptions());
    }

    /** Returns a lock with another lease, prefix or owner. To elect a leader, set the owner to your address. */
    public BlockingLock lock(String name, LockOptions options) {
        return semaphore(name, 1, options);
    }

    /** Returns a lock that admits up to {@code permits} holders, from 1 to 1,000. */
    public BlockingLock semaphore(String name, int permits) {
        return semaphore(name, permits, new LockOptions());
    }

    /** Returns a semaphore with another lease, prefix or owner. */
    public BlockingLock semaphore(String name, int permits, LockOptions options) {
        return new BlockingLock(
                runtime,
                name,
                runtime.client().semaphore(name, permits, options),
                runtime.client().election(name, options));
    }

    /** Returns the response of {@code GET /v1/cluster}, with maps and lists for the objects and arrays of its JSON. */
    public Map<String, @Nullable Object> clusterStatus() {
        return runtime.await("cluster", "", runtime.client().admin().cluster()).getMap();
    }

    /**
     * Deletes the owned keys, and ends all calls, watches and views. The leases of locks are lost, and this method
     * waits up to the timeout for you to close them. After that, their locks stay taken until they expire.
     */
    @Override
    public void close() {
        runtime.close();
    }
}
