package io.trivet.client;

import io.trivet.api.KeyValue;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects operations and sends them together. <b>A batch is not a transaction.</b> Each operation has its own future,
 * which completes only after you call {@link #execute()}.
 *
 * <p>Operations on the same key run in order, with one request for each. After an unknown outcome, the rest for that
 * key is not done. Use a batch once, and from one thread.
 */
public interface Batch {
    /** Adds a linearizable read. */
    Future<Optional<KeyValue>> get(String key);

    /** Adds a write of text. */
    default Future<WriteResult> put(String key, String value) {
        Objects.requireNonNull(value, "value");
        return put(key, Buffer.buffer(value), new WriteOptions().setContentType("text/plain"));
    }

    /** Adds a write of bytes. The options {@code timeout} and {@code acksAll} are not allowed. */
    Future<WriteResult> put(String key, Buffer value, WriteOptions options);

    /**
     * Adds a write of a key from a backup. The options are those of a put, without {@code ttl}.
     *
     * @param version the new version, unless the key's next version is higher
     * @param expiresAt null if the key never expires
     */
    Future<WriteResult> restore(
            String key, Buffer value, long version, @Nullable Instant expiresAt, WriteOptions options);

    /** Adds a deletion, whose result says whether the key existed. */
    default Future<Boolean> delete(String key) {
        return delete(key, new WriteOptions());
    }

    /** Adds a deletion with conditions. */
    Future<Boolean> delete(String key, WriteOptions options);

    /** Adds an increment, whose result is the sum. */
    default Future<Long> increment(String key, long delta) {
        return increment(key, delta, new WriteOptions());
    }

    /** Adds an increment with conditions, {@code ttl}, {@code min} or {@code max}. */
    Future<Long> increment(String key, long delta, WriteOptions options);

    /** Adds a new expiry. An absent key fails with the type {@code no-such-key}. */
    default Future<WriteResult> touch(String key, Duration ttl) {
        return touch(key, ttl, new WriteOptions());
    }

    /** Adds a new expiry with conditions. */
    Future<WriteResult> touch(String key, Duration ttl, WriteOptions options);

    /**
     * Runs the operations within the client's timeout. The future completes when every operation has its outcome.
     *
     * @return the failures by position in the batch; empty if all operations were done
     */
    Future<Map<Integer, TrivetException>> execute();

    /** Like {@link #execute()}, with another timeout for the whole batch. */
    Future<Map<Integer, TrivetException>> execute(Duration timeout);
}
