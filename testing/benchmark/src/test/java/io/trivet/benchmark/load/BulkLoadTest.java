package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BulkLoadTest {
    private static final DataSet DATA = new DataSet(2_500, 10);

    private record MemoryStore(NavigableSet<String> stored) implements BulkLoad.BulkStore {
        @Override
        public Future<?> write(int node, List<String> keys, String value) {
            return Future.succeededFuture(stored.addAll(keys));
        }

        @Override
        public Future<BulkLoad.ListedKeys> list(int node, String prefix, Optional<String> after) {
            List<String> keys = stored.tailSet(after.orElse(prefix), false).stream()
                    .limit(BulkLoad.KEYS_PER_REQUEST)
                    .toList();
            return Future.succeededFuture(
                    new BulkLoad.ListedKeys(keys, keys.stream().max(String::compareTo)));
        }
    }

    private final NavigableSet<String> stored = new TreeSet<>();

    private Load load(Workload workload, int round) {
        return new BulkLoad(
                new MemoryStore(stored), new Measurement(workload, DATA, 1, Subject.TRIVET), round, new Cancellation());
    }

    @Test
    void eachRoundCreatesNewKeys() {
        assertEquals(2_500, load(Workload.BATCH, 0).run(Duration.ZERO).operations());
        load(Workload.BATCH, 1).run(Duration.ZERO);
        assertEquals(5_000, stored.size());
    }

    @Test
    void listFailsIfAKeyIsMissing() {
        IntStream.range(0, DATA.keys()).mapToObj(DATA::key).forEach(stored::add);
        assertEquals(2_500, load(Workload.LIST, 0).run(Duration.ZERO).operations());
        stored.remove(DATA.key(1_000));
        assertThrows(UserError.class, () -> load(Workload.LIST, 0).run(Duration.ZERO));
    }
}
