package io.trivet.client;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.TransactionResult;
import io.trivet.api.WriteOptions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.UUID;

/**
 * Collects conditions and operations on several keys. If all conditions hold, all operations take effect at one
 * moment. Otherwise nothing changes. Conditions and gets see the state before the writes.
 *
 * <p>Each key can have one get and one write. Nothing is sent or locked before {@link #commit()}. Use a transaction
 * from one thread.
 */
public interface Transaction {
    /** Requires that the lease still holds its lock. The cluster checks this, so a frozen holder cannot write. */
    default Transaction ifHeld(Lease lease) {
        return ifHeld(lease.key(), lease.id(), lease.fencingNumber());
    }

    /** Requires that a lease of any process holds its lock. {@link Lease} has the three values. */
    Transaction ifHeld(String lockKey, UUID leaseId, long fencingNumber);

    /**
     * Prefer the forms with a fencing number. This condition also holds if the lease has lost its lock, and a delayed
     * request has acquired the lock again.
     */
    Transaction ifHeld(String lockKey, UUID leaseId);

    /** Requires that the key does not exist. */
    Transaction ifAbsent(String key);

    /** Requires that the key exists. */
    default Transaction ifPresent(String key) {
        return ifMatch(key, "*");
    }

    /** Requires that the key has this ETag. */
    Transaction ifMatch(String key, String etag);

    /** Requires that the key has this version, or is absent with 0. Versions start again after a deletion. */
    Transaction ifVersion(String key, long version);

    /** Adds a read. If the transaction also writes, check {@link TransactionResult#replayed()} before you use it. */
    Transaction get(String key);

    /** Adds a write of text, which clears the key's expiry. */
    default Transaction put(String key, String value) {
        return put(key, value, new WriteOptions());
    }

    /** Adds a write of text with the options {@code ttl} and {@code contentType}. */
    Transaction put(String key, String value, WriteOptions options);

    /** Adds a write of bytes with the options {@code ttl} and {@code contentType}. */
    Transaction put(String key, Buffer value, WriteOptions options);

    /** Adds a deletion. An absent key does not fail the transaction. */
    Transaction delete(String key);

    /** Adds an increment. An absent key counts as 0, and a value that is not a number fails the transaction. */
    default Transaction increment(String key, long delta) {
        return increment(key, delta, new WriteOptions());
    }

    /** Adds an increment with {@code ttl}, {@code min} or {@code max}. A sum beyond a limit fails the transaction. */
    Transaction increment(String key, long delta, WriteOptions options);

    /**
     * Runs the transaction, with the three outcomes of a single write. A condition that does not hold gives a {@link
     * ConditionFailedException}.
     *
     * <p>A transaction applies its writes at most once, so you can always call {@code commit} again. That waits for the
     * earlier call, and returns its result after a success. A transaction without writes reads again each time.
     */
    default Future<TransactionResult> commit() {
        return commit(new WriteOptions());
    }

    /** Runs the transaction with the options {@code timeout} and {@code idempotencyKey}. */
    Future<TransactionResult> commit(WriteOptions options);
}
