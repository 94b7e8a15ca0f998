package io.trivet.benchmark.load;

import io.trivet.benchmark.load.BulkLoad.BulkStore;
import io.trivet.benchmark.load.BulkLoad.ListedKeys;
import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.local.tools.Cancellation;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Lists the ten keys of a random prefix, or puts one or four of them. A wrong list ends the benchmark. */
public record PrefixLoad(PrefixStore store, Measurement measurement, int round, Cancellation cancellation)
        implements Load {
    /** These keys differ only in their last digit. */
    public static final int KEYS_PER_PREFIX = 10;

    private static final int KEYS_PER_TRANSACTION = 4;
    private static final int PUT_PERCENT = 10;

    public interface PrefixStore extends BulkStore {
        Future<ListedKeys> snapshot(int node, String prefix);

        /** Lists the keys with this prefix as a range within the parent prefix. */
        Future<ListedKeys> range(int node, String parent, String prefix);

        Future<?> put(int node, String key, String value);

        Future<?> writeAtomically(int node, List<String> keys, String value);
    }

    @Override
    public LoadSample run(Duration duration) {
        ClosedLoop loop = new ClosedLoop(measurement.connections(), this::client, cancellation);
        return loop.run(duration).sample();
    }

    private ClosedLoop.Client client(int number) {
        String value = measurement.data().initialValue();
        return () -> send(round + number, value).toCompletionStage();
    }

    Future<Verdict> send(int node, String value) {
        DataSet data = measurement.data();
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int first = random.nextInt(data.keys() / KEYS_PER_PREFIX) * KEYS_PER_PREFIX;
        List<String> keys = IntStream.range(first, first + KEYS_PER_PREFIX)
                .mapToObj(data::key)
                .toList();
        if (measurement.workload() == Workload.TXN) {
            Future<?> write = store.writeAtomically(node, keys.subList(0, KEYS_PER_TRANSACTION), value);
            return write.map(Verdict.APPLIED).otherwise(Verdict.UNKNOWN);
        }
        if (measurement.workload() == Workload.FOLDER_MIX && random.nextInt(100) < PUT_PERCENT) {
            Future<?> write = store.put(node, keys.get(random.nextInt(KEYS_PER_PREFIX)), value);
            return write.map(Verdict.APPLIED).otherwise(Verdict.UNKNOWN);
        }
        String prefix = keys.get(0).substring(0, keys.get(0).length() - 1);
        Future<ListedKeys> list = switch (measurement.workload()) {
            case SNAPSHOT, FOLDER_SNAPSHOT, GROUP_SNAPSHOT -> store.snapshot(node, prefix);
            // Trivet caches whole prefixes, and the prefix of the data set has too many keys for that.
            case UNCACHED -> store.range(node, data.prefix(), prefix);
            default -> store.list(node, prefix, Optional.empty());
        };
        return list.compose(
                listed -> listed.keys().equals(keys)
                        ? Future.succeededFuture(Verdict.APPLIED)
                        : Future.failedFuture(measurement + ": got " + listed.keys() + " instead of " + keys),
                failure -> Future.succeededFuture(Verdict.REJECTED));
    }
}
