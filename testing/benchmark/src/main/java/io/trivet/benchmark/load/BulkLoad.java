package io.trivet.benchmark.load;

import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.trivet.support.BlockingWait;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Writes or lists a whole data set, one request after the other. Each key counts as an operation, but the latencies
 * are those of the requests. A failed request or a wrong list ends the benchmark.
 *
 * @param round selects the node, and the new keys that the batches create
 */
public record BulkLoad(BulkStore store, Measurement measurement, int round, Cancellation cancellation) implements Load {
    public static final int KEYS_PER_REQUEST = 1_000;

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Requests for many keys. Node numbers wrap around. */
    public interface BulkWriter {
        /** Fails unless the store acknowledges every key. */
        Future<?> write(int node, List<String> keys, String value);
    }

    public interface BulkStore extends BulkWriter {
        /** Reads one page with its values. {@code after} is empty for the first page. */
        Future<ListedKeys> list(int node, String prefix, Optional<String> after);
    }

    /** @param next is empty on the last page */
    public record ListedKeys(List<String> keys, Optional<String> next) {}

    /** Batches need no warm-up, because they have just loaded the data set. */
    @Override
    public void warmUp(Duration duration) {
        long startNanos = System.nanoTime();
        while (!writes() && System.nanoTime() - startNanos < duration.toNanos()) {
            run(duration);
        }
    }

    /** Handles each key once, regardless of the duration. */
    @Override
    public LoadSample run(Duration duration) {
        String namespace = writes() ? "round" + round + "/" : "";
        DataSet data = measurement.data();
        List<String> keys = IntStream.range(0, data.keys())
                .mapToObj(number -> namespace + data.key(number))
                .toList();
        long startNanos = System.nanoTime();
        List<Long> micros = writes() ? write(keys) : list(keys);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        return new LoadSample(keys.size(), 0, seconds, LatencyHistogram.of(micros), List.of());
    }

    private boolean writes() {
        return measurement.workload() == Workload.BATCH;
    }

    private List<Long> write(List<String> keys) {
        List<Long> micros = new ArrayList<>();
        String value = DataSet.randomText(measurement.data().valueBytes());
        for (int first = 0; first < keys.size(); first += KEYS_PER_REQUEST) {
            List<String> batch = keys.subList(first, Math.min(first + KEYS_PER_REQUEST, keys.size()));
            await(store.write(round, batch, value), micros);
        }
        return micros;
    }

    private List<Long> list(List<String> expected) {
        List<Long> micros = new ArrayList<>();
        List<String> listed = new ArrayList<>();
        Optional<String> after = Optional.empty();
        // The limits end a list that never reaches its last page.
        do {
            ListedKeys page = await(store.list(round, measurement.data().prefix(), after), micros);
            listed.addAll(page.keys());
            after = page.next();
        } while (after.isPresent() && listed.size() <= expected.size() && micros.size() <= expected.size());
        if (!listed.equals(expected)) {
            throw new UserError("%s: the %,d listed keys differ from the %,d stored keys."
                    .formatted(measurement, listed.size(), expected.size()));
        }
        return micros;
    }

    private <T> T await(Future<T> request, List<Long> micros) {
        cancellation.throwIfCancelled();
        long startNanos = System.nanoTime();
        T response = BlockingWait.described(measurement.toString(), TIMEOUT, request);
        micros.add((System.nanoTime() - startNanos) / 1_000);
        return response;
    }
}
