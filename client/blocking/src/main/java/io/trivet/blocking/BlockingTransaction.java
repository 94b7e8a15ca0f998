package io.trivet.blocking;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.TransactionResult;
import io.trivet.api.WriteOptions;
import io.trivet.client.Transaction;
import io.vertx.core.buffer.Buffer;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Collects conditions and operations on several keys. If all conditions hold, all operations take effect at one
 * moment. Otherwise nothing changes. Conditions and gets see the state before the writes.
 *
 * <p>Each key can have one get and one write. Nothing is sent or locked before {@link #commit()}. Use a transaction
 * from one thread.
 */
public final class BlockingTransaction {
    private final KeyCalls calls;
    private final Transaction transaction;

    BlockingTransaction(KeyCalls calls) {
        this.calls = calls;
        this.transaction = calls.runtime().client().transaction();
    }

    /** Requires that the lease still holds its lock. The cluster checks this, so a frozen holder cannot write. */
    public BlockingTransaction ifHeld(Lease lease) {
        transaction.ifHeld(lease.lease);
        return this;
    }

    /** Requires that a lease of any process holds its lock. {@link Lease} has the three values. */
    public BlockingTransaction ifHeld(String lockKey, UUID leaseId, long fencingNumber) {
        transaction.ifHeld(lockKey, leaseId, fencingNumber);
        return this;
    }

    /**
     * Prefer the forms with a fencing number. This condition also holds if the lease has lost its lock, and a delayed
     * request has acquired the lock again.
     */
    public BlockingTransaction ifHeld(String lockKey, UUID leaseId) {
        transaction.ifHeld(lockKey, leaseId);
        return this;
    }

    /** Requires that the key does not exist. */
    public BlockingTransaction ifAbsent(String key) {
        transaction.ifAbsent(key);
        return this;
    }

    /** Requires that the key exists. */
    public BlockingTransaction ifPresent(String key) {
        transaction.ifPresent(key);
        return this;
    }

    /** Requires that the key has this ETag. */
    public BlockingTransaction ifMatch(String key, String etag) {
        transaction.ifMatch(key, etag);
        return this;
    }

    /** Requires that the key has this version, or is absent with 0. Versions start again after a deletion. */
    public BlockingTransaction ifVersion(String key, long version) {
        transaction.ifVersion(key, version);
        return this;
    }

    /** Adds a read. If the transaction also writes, check {@link TransactionResult#replayed()} before you use it. */
    public BlockingTransaction get(String key) {
        transaction.get(key);
        return this;
    }

    /** Adds a write of text, which clears the key's expiry. */
    public BlockingTransaction put(String key, String value) {
        return put(key, value, new WriteOptions());
    }

    /** Adds a write of text with the options {@code ttl} and {@code contentType}. */
    public BlockingTransaction put(String key, String value, WriteOptions options) {
        transaction.put(key, value, options);
        return this;
    }

    /** Adds a write of bytes with the options {@code ttl} and {@code contentType}. */
    public BlockingTransaction put(String key, byte[] value, WriteOptions options) {
        Objects.requireNonNull(value, "value");
        transaction.put(key, Buffer.buffer(value), options);
        return this;
    }

    /** Adds a write of an object as JSON. See {@link JsonCodec}. */
    public BlockingTransaction putJson(String key, @Nullable Object value) {
        return putJson(key, value, new WriteOptions());
    }

    /** Adds a write of an object as JSON, with the options {@code ttl} and {@code contentType}. */
    public BlockingTransaction putJson(String key, @Nullable Object value, WriteOptions options) {
        return put(key, calls.encode(key, value), KeyCalls.forJson(options));
    }

    /** Adds a deletion. An absent key does not fail the transaction. */
    public BlockingTransaction delete(String key) {
        transaction.delete(key);
        return this;
    }

    /** Adds an increment. An absent key counts as 0, and a value that is not a number fails the transaction. */
    public BlockingTransaction increment(String key, long delta) {
        return increment(key, delta, new WriteOptions());
    }

    /** Adds an increment with {@code ttl}, {@code min} or {@code max}. A sum beyond a limit fails the transaction. */
    public BlockingTransaction increment(String key, long delta, WriteOptions options) {
        transaction.increment(key, delta, options);
        return this;
    }

    /**
     * Runs the transaction, with the three outcomes of a single write.
     *
     * <p>A transaction applies its writes at most once, so you can always call {@code commit} again. That waits for the
     * earlier call, and returns its result after a success. A transaction without writes reads again each time.
     *
     * @throws ConditionFailedException if a condition does not hold
     */
    public TransactionResult commit() {
        return commit(new WriteOptions());
    }

    /** Runs the transaction with the options {@code timeout} and {@code idempotencyKey}. */
    public TransactionResult commit(WriteOptions options) {
        return calls.commit(transaction, options).await();
    }

    /** Like {@link #commit()}, with a future as in {@link AsyncTrivet}. */
    public CompletableFuture<TransactionResult> commitAsync() {
        return commitAsync(new WriteOptions());
    }

    /** Like {@link #commit(WriteOptions)}, with a future as in {@link AsyncTrivet}. */
    public CompletableFuture<TransactionResult> commitAsync(WriteOptions options) {
        return calls.commit(transaction, options).toFuture();
    }
}
