package io.trivet.api;

import java.util.Optional;

/**
 * The results of a transaction's operations, by key.
 *
 * <p>A method throws an {@link IllegalArgumentException} if the transaction has no such operation on the key. It throws
 * an {@link IllegalStateException} if the result is unknown, which happens only if {@link #replayed()} is true.
 */
public interface TransactionResult {
    /**
     * Returns whether a retry has found the outcome of an earlier attempt. <b>The results of all gets are then
     * unknown</b>, and those of writes may be. The client retries by itself, so any transaction with a write can be
     * replayed.
     */
    boolean replayed();

    /** Returns what a get has read before the transaction's writes. The result is empty if the key was absent. */
    Optional<KeyValue> get(String key);

    /** Returns false if a write was done, but its key has forgotten the result before the replay. */
    boolean hasWriteResult(String key);

    /** Returns the result of a put or an increment. */
    WriteResult written(String key);

    /** Returns the sum of an increment. */
    long sum(String key);

    /** Returns whether the key of a delete existed. */
    boolean deleted(String key);
}
