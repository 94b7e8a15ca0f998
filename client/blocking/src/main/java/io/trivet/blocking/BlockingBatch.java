package io.trivet.blocking;

import io.trivet.api.KeyValue;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.Batch;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Collects operations and sends them together. <b>A batch is not a transaction.</b> Each operation has its own future,
 * which completes only after you call {@link #execute()}. Use a batch once, and from one thread.
 */
public final class BlockingBatch {
    private final BlockingRuntime runtime;
    private final Promise<Void> cancelled = Promise.promise();
    private final Batch batch;

    /** Completes the futures of the operations on the thread that has executed the batch. */
    private final List<Consumer<Map<Integer, TrivetException>>> completions = new ArrayList<>();

    BlockingBatch(BlockingRuntime runtime) {
        this.runtime = runtime;
        this.batch = runtime.client().cancelledBy(cancelled.future()).batch();
    }

    /** Adds a read. */
    public CompletableFuture<Optional<KeyValue>> get(String key) {
        return add(key, batch.get(key));
    }

    /** Adds a write of text. */
    public CompletableFuture<WriteResult> put(String key, String value) {
        return add(key, batch.put(key, value));
    }

    /** Adds a write of bytes. The options {@code timeout} and {@code acksAll} are not allowed. */
    public CompletableFuture<WriteResult> put(String key, byte[] value, WriteOptions options) {
        Objects.requireNonNull(value, "value");
        return add(key, batch.put(key, Buffer.buffer(value), options));
    }

    /** Adds a deletion, whose result says whether the key existed. */
    public CompletableFuture<Boolean> delete(String key, WriteOptions options) {
        return add(key, batch.delete(key, options));
    }

    /** Adds an increment, whose result is the sum. */
    public CompletableFuture<Long> increment(String key, long delta, WriteOptions options) {
        return add(key, batch.increment(key, delta, options));
    }

    /** Adds a new expiry. */
    public CompletableFuture<WriteResult> touch(String key, Duration ttl, WriteOptions options) {
        return add(key, batch.touch(key, ttl, options));
    }

    /**
     * Runs the operations within the client's timeout, and completes their futures.
     *
     * @return the failures by position in the batch; empty if all operations were done
     */
    public Map<Integer, TrivetException> execute() {
        runtime.track("batch", "", batch.execute(), cancelled::tryComplete).await();
        Map<Integer, TrivetException> failures = new TreeMap<>();
        completions.forEach(completion -> completion.accept(failures));
        return failures;
    }

    private <T> CompletableFuture<T> add(String key, Future<T> operation) {
        CompletableFuture<T> future = new CompletableFuture<>();
        int position = completions.size();
        completions.add(failures -> {
            if (operation.cause() instanceof TrivetException failure) {
                failures.put(position, failure.withMessage("Trivet batch '" + key + "': " + failure.getMessage()));
                future.completeExceptionally(failures.get(position));
            } else {
                future.complete(operation.result());
            }
        });
        return future;
    }
}
