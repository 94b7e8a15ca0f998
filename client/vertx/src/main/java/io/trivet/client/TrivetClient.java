package io.trivet.client;

import io.trivet.api.KeyHistory;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.KeyVersions;
import io.trivet.api.ListOptions;
import io.trivet.api.LockOptions;
import io.trivet.api.LockStatus;
import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.ReadOptions;
import io.trivet.api.UndoPlan;
import io.trivet.api.ViewOptions;
import io.trivet.api.WatchOptions;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.impl.ClusterClient;
import io.trivet.client.impl.KeyUpdate;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A client of a Trivet cluster. It sends each operation to the leader of its key, and retries at other nodes.
 *
 * <p>A call has one of three outcomes within its timeout. It succeeds, fails with {@link NotDoneException}, or fails
 * with {@link OutcomeUnknownException}. A write is applied at most once, however often the client retries it.
 *
 * <p>You can use a client from any thread. Futures complete on the caller's context, and plain threads can use {@link
 * Future#await()}. Calls that are in progress together have no order. A call with invalid options throws an {@link
 * IllegalArgumentException}.
 */
public interface TrivetClient {
    /**
     * Creates a client without waiting for the cluster. A client that a verticle creates is closed with that verticle.
     *
     * @throws IllegalArgumentException if an option is invalid; the message names the option
     */
    static TrivetClient create(Vertx vertx, TrivetClientOptions options) {
        return new ClusterClient(vertx, options);
    }

    /** Creates a client with default options, from URLs such as {@code http://localhost:8000}. */
    static TrivetClient create(Vertx vertx, String... addresses) {
        return create(vertx, new TrivetClientOptions().setAddresses(List.of(addresses)));
    }

    /** Reads a key. The result is empty if the key does not exist. */
    default Future<Optional<KeyValue>> get(String key) {
        return get(key, new ReadOptions());
    }

    /** Reads a key with another consistency or timeout. */
    Future<Optional<KeyValue>> get(String key, ReadOptions options);

    /** Reads all versions of a key that linked sites wrote concurrently. The result is empty if the key is absent. */
    default Future<Optional<KeyVersions>> versions(String key) {
        return versions(key, new ReadOptions());
    }

    /** Reads all versions of a key in a causal session, or with another timeout. */
    Future<Optional<KeyVersions>> versions(String key, ReadOptions options);

    /** Reads the keys in one transaction. The map has the keys that exist, in the given order. */
    Future<Map<String, KeyValue>> getAll(Collection<String> keys);

    /**
     * Waits until a key exists. The result is empty if the key is still absent after the wait.
     *
     * @param wait from 100 ms to 30 s; it adds to the client's timeout
     */
    Future<Optional<KeyValue>> waitForKey(String key, Duration wait);

    /**
     * Waits until a key changes. The result is empty if the key is gone, and {@code known} if nothing has changed.
     *
     * @param wait from 100 ms to 30 s; it adds to the client's timeout
     */
    Future<Optional<KeyValue>> waitForChange(KeyValue known, Duration wait);

    /** Stores text as UTF-8, and clears the key's expiry. */
    default Future<WriteResult> put(String key, String value) {
        return put(key, value, new WriteOptions());
    }

    /** Stores text as UTF-8. The default content type is {@code text/plain}. */
    Future<WriteResult> put(String key, String value, WriteOptions options);

    /** Stores bytes, and clears the key's expiry. */
    default Future<WriteResult> put(String key, Buffer value) {
        return put(key, value, new WriteOptions());
    }

    /** Stores a copy of the bytes. The default content type is {@code application/octet-stream}. */
    Future<WriteResult> put(String key, Buffer value, WriteOptions options);

    /**
     * Creates a key that the client keeps alive until you release it. An existing key fails the call's condition.
     *
     * @param lease from 1 s to one day; the key disappears within this time after a crash
     */
    default Future<Lease> putOwned(String key, String value, Duration lease) {
        Objects.requireNonNull(value, "value");
        return putOwned(key, Buffer.buffer(value), "text/plain", lease);
    }

    /** Creates an owned key with any content. */
    Future<Lease> putOwned(String key, Buffer value, String contentType, Duration lease);

    /**
     * Keeps an owned key, and creates it again after each loss. The future completes after the first attempt, and fails
     * only for a mistake such as a missing permission. The client logs when it loses or regains the key.
     */
    default Future<Registration> register(String key, String value, Duration lease) {
        System.Logger log = System.getLogger(Registration.class.getName());
        return register(
                key,
                Buffer.buffer(Objects.requireNonNull(value, "value")),
                "text/plain",
                lease,
                problem -> problem.ifPresentOrElse(
                        reason -> log.log(
                                Level.WARNING,
                                "''{0}'' is not registered, and the client keeps trying. {1}",
                                key,
                                reason),
                        () -> log.log(Level.INFO, "''{0}'' is registered.", key)));
    }

    /** Registers any content. Instead of the log, the listener gets each new {@link Registration#problem()}. */
    Future<Registration> register(
            String key, Buffer value, String contentType, Duration lease, Handler<Optional<String>> listener);

    /**
     * Stores and returns the function's result for a JSON value that does not expire. Null deletes the key.
     * The function runs again after a conflict, so it must have no side effects.
     */
    default <T> Future<@Nullable T> update(String key, Class<T> type, Function<Optional<T>, @Nullable T> change) {
        return updateAll(List.of(key), type, KeyUpdate.ofOne(key, change)).map(values -> values.get(key));
    }

    /** Updates the keys in one transaction. The function changes a map of those that exist. */
    <T> Future<Map<String, T>> updateAll(Collection<String> keys, Class<T> type, Consumer<Map<String, T>> change);

    /** Deletes a key, and returns whether it existed. */
    default Future<Boolean> delete(String key) {
        return delete(key, new WriteOptions());
    }

    /** Deletes a key if the conditions in the options hold, and returns whether it existed. */
    Future<Boolean> delete(String key, WriteOptions options);

    /** Adds to a counter, and returns the sum. An absent key counts as 0. The key keeps its expiry. */
    default Future<Long> increment(String key, long delta) {
        return increment(key, delta, new WriteOptions());
    }

    /** Adds to a counter, and returns the sum. With the options {@code ttl} and {@code max}, this is a rate limit. */
    Future<Long> increment(String key, long delta, WriteOptions options);

    /** Sets a new expiry, and keeps the value and the ETag. An absent key fails with the type {@code no-such-key}. */
    default Future<WriteResult> touch(String key, Duration ttl) {
        return touch(key, ttl, new WriteOptions());
    }

    /** Sets a new expiry if the conditions in the options hold. */
    Future<WriteResult> touch(String key, Duration ttl, WriteOptions options);

    /** Returns the first page of the keys that start with the prefix, with their values. */
    default Future<KeyPage> list(String prefix) {
        return list(prefix, new ListOptions());
    }

    /** Returns one page of keys. Each key is as fresh as a read. A page is a snapshot only if you ask for one. */
    Future<KeyPage> list(String prefix, ListOptions options);

    /**
     * Waits until a snapshot changes. The result is the new snapshot, and {@code known} if nothing has changed.
     *
     * @param options those with which you have listed {@code known}; they must ask for a snapshot
     * @param wait from 100 ms to 30 s; it adds to the client's timeout
     */
    Future<KeyPage> waitForChange(String prefix, ListOptions options, KeyPage known, Duration wait);

    /** Counts the keys that start with the prefix. The count is not a snapshot, and each request has the timeout. */
    default Future<Long> count(String prefix) {
        return count(prefix, null, null);
    }

    /** Counts only the keys in a {@link ListOptions#setRange range}. */
    Future<Long> count(String prefix, @Nullable String start, @Nullable String end);

    /**
     * Deletes the keys that start with the prefix, one by one. Keys that others write meanwhile may stay. After an
     * {@link OutcomeUnknownException}, some keys may be deleted, and you can repeat the call.
     *
     * @param prefix must not be empty
     * @return the number of deleted keys; it can be too low if the client had to retry
     */
    default Future<Long> deletePrefix(String prefix) {
        return deletePrefix(prefix, null, null);
    }

    /** Deletes only the keys in a {@link ListOptions#setRange range}. */
    Future<Long> deletePrefix(String prefix, @Nullable String start, @Nullable String end);

    /** Watches the keys that start with the prefix, with their values. */
    default Future<KeyWatch> watch(String prefix) {
        return watch(prefix, new WatchOptions());
    }

    /** Watches the keys that start with the prefix. The watch covers every change after the future has completed. */
    Future<KeyWatch> watch(String prefix, WatchOptions options);

    /** Loads the keys that start with the prefix into a local map that stays current. */
    default Future<KeyView> view(String prefix) {
        return view(prefix, new ViewOptions());
    }

    /** Loads a view with other limits. The client's timeout applies to the connection and to each page of keys. */
    Future<KeyView> view(String prefix, ViewOptions options);

    /** Reads a key's versions. The call fails with the type {@code no-history} unless a history rule covers the key. */
    Future<KeyHistory> history(String key);

    /** Plans the undo of a key or prefix to an ISO time, to a time ago such as "10m", or with null by one version. */
    Future<UndoPlan> planUndo(String key, boolean isPrefix, @Nullable String to);

    /**
     * Applies a plan, but never overwrites a key that has changed since. Such a key fails an atomic plan as a whole.
     * Any other plan skips and returns such keys, and reports the number of finished keys after each batch.
     * The result also has the plan's {@link UndoPlan#skipped} keys, so it is empty only if all keys are back.
     */
    Future<List<String>> undo(UndoPlan plan, IntConsumer progress);

    /** Returns an empty batch, which sends many operations in few requests. */
    Batch batch();

    /** Returns an empty transaction, which checks, reads and writes several keys at one moment. */
    Transaction transaction();

    /** Returns the lock with this name and a lease of 15 s. */
    default TrivetLock lock(String name) {
        return lock(name, new LockOptions());
    }

    /** Returns the lock with this name. An invalid name or option gives an {@link IllegalArgumentException}. */
    TrivetLock lock(String name, LockOptions options);

    /** Returns a lock that admits up to {@code permits} holders, with a lease of 15 s. */
    default TrivetLock semaphore(String name, int permits) {
        return semaphore(name, permits, new LockOptions());
    }

    /**
     * Returns a lock that admits several holders.
     *
     * @param permits from 1 to 1,000; if holders disagree, the lowest number counts
     */
    TrivetLock semaphore(String name, int permits, LockOptions options);

    /** Returns the election with this name and a lease of 15 s. */
    default LeaderElection election(String name) {
        return election(name, new LockOptions());
    }

    /** Returns the election with this name. */
    LeaderElection election(String name, LockOptions options);

    /** Lists the locks, semaphores and elections that are in use under a prefix such as {@code locks/}. */
    Future<List<LockStatus>> listLocks(String prefix);

    /** Returns the cluster's status and the admin commands. */
    TrivetAdmin admin();

    /**
     * Releases all locks and owned keys within the timeout, and closes all connections. Calls in progress fail with the
     * type {@code closed}, as not done or unknown.
     *
     * <p>The lease of {@link TrivetLock#withLock} is lost at once, but released only when its work ends. If the work
     * outlasts the timeout, the lock stays taken until the lease expires.
     */
    Future<@Nullable Void> close();
}
