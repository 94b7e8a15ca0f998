package io.trivet.benchmark.system;

import io.trivet.benchmark.plan.DataSet;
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
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final BenchmarkContext context;
    private final DataSet data;
    private final String storeName;
    private final int batchSize;
    private final BatchWriter writer;
    private final String value;
    private final AtomicInteger nextBatch = new AtomicInteger();
    private final AtomicInteger storedKeys = new AtomicInteger();

    interface BatchWriter {
        /** Fails unless all keys were stored. The batch number selects the node. */
        Future<?> write(int batch, List<String> keys, String value);
    }

    DataLoader(BenchmarkContext context, DataSet data, String storeName, int maxBatchSize, BatchWriter writer) {
        this.context = context;
        this.data = data;
        this.storeName = storeName;
        this.batchSize = Math.max(1, Math.min(maxBatchSize, MAX_BATCH_BYTES / data.valueBytes()));
        this.writer = writer;
        this.value = DataSet.randomText(data.valueBytes());
    }

    /** Blocks until all keys are stored. */
    void run() {
        List<Future<Void>> writers = IntStream.range(0, PARALLEL_BATCHES)
                .mapToObj(i -> writeRemaining())
                .toList();
        context.await("Loading " + storeName, TIMEOUT, Future.all(writers));
    }

    private Future<Void> writeRemaining() {
        int batch = nextBatch.getAndIncrement();
        int first = batch * batchSize;
        if (first >= data.keys()) {
            return Future.succeededFuture();
        }
        List<String> keys = IntStream.range(first, Math.min(first + batchSize, data.keys()))
                .mapToObj(data::key)
                .toList();
        return write(batch, keys, MAX_ATTEMPTS).compose(ignored -> {
            int stored = storedKeys.addAndGet(keys.size());
            context.showProgress("Loading %s: %,d of %,d keys".formatted(storeName, stored, data.keys()));
            return writeRemaining();
        });
    }

    /** Retries, because an overloaded store rejects writes. Repeating these puts is harmless. */
    private Future<Void> write(int batch, List<String> keys, int attempts) {
        Future<Void> attempt = writer.write(batch, keys, value).mapEmpty();
        return attempts == 1
                ? attempt
                : attempt.recover(failure ->
                        context.vertx().timer(RETRY_MILLIS).compose(ignored -> write(batch, keys, attempts - 1)));
    }
}
