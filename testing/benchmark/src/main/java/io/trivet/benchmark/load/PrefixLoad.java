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

/** Lists the ten keys of a random prefix, or puts four of them in a transaction. A wrong list ends the benchmark. */
public record PrefixLoad(PrefixStore store, Measurement measurement, int round, Cancellation cancellation)
        implements Load {
    /** These keys differ only in their last digit. */
    public static final int KEYS_PER_PREFIX = 10;

    private static final int KEYS_PER_TRANSACTION = 4;

    public interface PrefixStore extends BulkStore {
        Future<ListedKeys> snapshot(int node, String prefix);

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
        int first = ThreadLocalRandom.current().nextInt(data.keys() / KEYS_PER_PREFIX) * KEYS_PER_PREFIX;
        List<String> keys = IntStream.range(first, first + KEYS_PER_PREFIX)
                .mapToObj(data::key)
                .toList();
        if (measurement.workload() == Workload.TXN) {
            Future<?> write = store.writeAtomically(node, keys.subList(0, KEYS_PER_TRANSACTION), value);
            return write.map(Verdict.APPLIED).otherwise(Verdict.UNKNOWN);
        }
        String prefix = keys.get(0).substring(0, keys.get(0).length() - 1);
        Future<ListedKeys> list = measurement.workload() == Workload.SNAPSHOT
                ? store.snapshot(node, prefix)
                : store.list(node, prefix, Optional.empty());
        return list.compose(
                listed -> listed.keys().equals(keys)
                        ? Future.succeededFuture(Verdict.APPLIED)
                        : Future.failedFuture(measurement + ": got " + listed.keys() + " instead of " + keys),
                failure -> Future.succeededFuture(Verdict.REJECTED));
    }
}
