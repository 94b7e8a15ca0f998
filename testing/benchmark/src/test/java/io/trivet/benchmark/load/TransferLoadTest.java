package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TransferLoadTest {
    private static final class MemoryStore implements TransferLoad.NumberStore {
        private final Map<String, Long> changes = new HashMap<>();

        @Override
        public Future<Verdict> add(int port, Map<String, Long> amounts) {
            amounts.forEach((key, amount) -> changes.merge(key, amount, Long::sum));
            return Future.succeededFuture(Verdict.APPLIED);
        }

        @Override
        public Future<Long> sum(int port, List<String> keys) {
            return Future.succeededFuture(keys.stream()
                    .mapToLong(key -> DataSet.OPENING_BALANCE + changes.getOrDefault(key, 0L))
                    .sum());
        }
    }

    @Test
    void acceptsWholeTransfersAndRejectsHalfOfOne() {
        DataSet accounts = DataSet.MANY_ACCOUNTS;
        MemoryStore store = new MemoryStore();
        Measurement measurement = new Measurement(Workload.TRANSFER, accounts, 1, Subject.TRIVET);
        Load load = new TransferLoad(store, List.of(1), measurement, new Cancellation());
        store.add(1, TransferLoad.randomTransfer(accounts));
        load.verify();
        store.add(1, Map.of(accounts.key(accounts.keys() - 1), 1L));
        assertThrows(UserError.class, load::verify);
    }
}
