package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.load.BulkLoad.ListedKeys;
import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.local.tools.Cancellation;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PrefixLoadTest {
    private static final DataSet DATA = new DataSet(10, 10);

    private final List<String> stored = new ArrayList<>();
    private int puts;

    /** Serves lists and puts, and refuses the other requests. */
    private final class MemoryStore implements PrefixLoad.PrefixStore {
        @Override
        public Future<ListedKeys> list(int node, String prefix, Optional<String> after) {
            List<String> keys =
                    stored.stream().filter(key -> key.startsWith(prefix)).toList();
            return Future.succeededFuture(new ListedKeys(keys, Optional.empty()));
        }

        @Override
        public Future<?> writeAtomically(int node, List<String> keys, String value) {
            return Future.succeededFuture(stored.addAll(keys));
        }

        @Override
        public Future<?> put(int node, String key, String value) {
            return Future.succeededFuture(puts++);
        }

        @Override
        public Future<ListedKeys> range(int node, String parent, String prefix) {
            return Future.failedFuture("refused");
        }

        @Override
        public Future<ListedKeys> snapshot(int node, String prefix) {
            return Future.failedFuture("refused");
        }

        @Override
        public Future<?> write(int node, List<String> keys, String value) {
            return Future.failedFuture("refused");
        }
    }

    private Future<Verdict> send(Workload workload) {
        Measurement measurement = new Measurement(workload, DATA, 1, Subject.TRIVET);
        return new PrefixLoad(new MemoryStore(), measurement, 0, new Cancellation()).send(0, "value");
    }

    @Test
    void listNeedsAllTenKeys() {
        IntStream.range(0, 100).mapToObj(DATA::key).forEach(stored::add);
        assertEquals(Verdict.APPLIED, send(Workload.PREFIX).result());
        stored.remove(DATA.key(9));
        assertTrue(send(Workload.PREFIX).failed());
    }

    @Test
    void refusedSnapshotCountsAsAnError() {
        assertEquals(Verdict.REJECTED, send(Workload.SNAPSHOT).result());
    }

    @Test
    void aTenthOfTheMixArePuts() {
        IntStream.range(0, 10).mapToObj(DATA::key).forEach(stored::add);
        IntStream.range(0, 5_000).forEach(ignored -> send(Workload.FOLDER_MIX));
        assertEquals(500, puts, 150);
    }

    @Test
    void transactionPutsFourKeys() {
        assertEquals(Verdict.APPLIED, send(Workload.TXN).result());
        assertEquals(IntStream.range(0, 4).mapToObj(DATA::key).toList(), stored);
    }
}
