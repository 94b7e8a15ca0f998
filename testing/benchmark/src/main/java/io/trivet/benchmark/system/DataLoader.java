package io.trivet.benchmark.system;

import io.trivet.benchmark.load.BulkLoad.BulkWriter;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.core.FutureSequence;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Fills a store with all keys of a data set, in parallel batches. */
final class DataLoader {
    private static final int PARALLEL_BATCHES = 8;
    private static final int MAX_BATCH_BYTES = 1_000_000;
    private static final int MAX_ATTEMPTS = 20;
    private static final long RETRY_MILLIS = 500;
    private static final Duration TIMEOUT = Duration.ofHours(12);

    private final BenchmarkContext context;
    private final DataSet data;
    private final String storeName;
    private final int batchSize;
    private final BulkWriter store;
    private final String value;

    private final AtomicInteger storedKeys = new AtomicInteger();

    DataLoader(BenchmarkContext context, DataSet data, String storeName, int maxBatchSize, BulkWriter store) {
        this.context = context;
        this.data = data;
        this.storeName = storeName;
        this.batchSize = Math.max(1, Math.min(maxBatchSize, MAX_BATCH_BYTES / data.valueBytes()));
        this.store = store;
        this.value = data.initialValue();
    }

    /** Blocks until all keys are stored. Skips the batches before the key with this number. */
    void run(int firstKey) {
        storedKeys.set(firstKey);
        List<Future<Void>> writers = IntStream.range(0, PARALLEL_BATCHES)
                .mapToObj(writer -> IntStream.iterate(
                        firstKey / batchSize + writer,
                        batch -> batch * batchSize < data.keys(),
                        batch -> batch + PARALLEL_BATCHES))
                .map(batches -> FutureSequence.forEach(batches.boxed().toList(), this::writeBatch))
                .toList();
        context.await("Loading " + storeName, TIMEOUT, Future.all(writers));
    }

    private Future<Void> writeBatch(int batch) {
        int first = batch * batchSize;
        List<String> keys = IntStream.range(first, Math.min(first + batchSize, data.keys()))
                .filter(data::isPreloaded)
                .mapToObj(data::key)
                .toList();
        return write(batch, keys, MAX_ATTEMPTS).onSuccess(ignored -> {
            int stored = storedKeys.addAndGet(keys.size());
            context.showProgress("Loading %s: %,d of %,d keys".formatted(storeName, stored, data.keys()));
        });
    }

    /** Retries, because an overloaded store rejects writes. Repeating these puts is harmless. */
    private Future<Void> write(int batch, List<String> keys, int attempts) {
        // The values grow from the first batch to the last.
        long extraBytes = (long) (data.valueBytes() - data.minValueBytes()) * batch * batchSize / data.keys();
        String content = value.substring(0, data.minValueBytes() + (int) extraBytes);
        Future<Void> attempt = store.write(batch, keys, content).mapEmpty();
        return attempts == 1
                ? attempt
                : attempt.recover(failure ->
                        context.vertx().timer(RETRY_MILLIS).compose(ignored -> write(batch, keys, attempts - 1)));
    }
}
