package io.trivet.benchmark.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.faults.CounterChecker.Violation;
import io.trivet.benchmark.faults.CounterChecker.Violation.Kind;
import io.trivet.benchmark.faults.CounterStore.Counter;
import io.trivet.benchmark.faults.CounterStore.WriteOutcome;
import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a client against a store that loses writes, returns stale values or fails. */
class CounterClientTest {
    private static final EntryPoint PORT = new EntryPoint("w1", 1);

    private final FaultyStore store = new FaultyStore();
    private final RecordingListener events = new RecordingListener();
    private final List<CounterChecker> keys = List.of(new CounterChecker("a"), new CounterChecker("b"));
    private final CounterClient client = new CounterClient("w1a", PORT, keys, store, events);

    private static final class RecordingListener implements CounterClient.Listener {
        private final List<Kind> violations = new ArrayList<>();
        private int successes;

        @Override
        public void succeeded(String client) {
            successes++;
        }

        @Override
        public void violated(String client, Violation violation) {
            violations.add(violation.kind());
        }
    }

    /** A store whose futures are already complete. */
    private static final class FaultyStore implements CounterStore {
        private final Map<String, Long> values = new HashMap<>();
        private boolean losesWrites;
        private boolean reads = true;
        private long readsOlderBy;
        private WriteOutcome writeOutcome = WriteOutcome.DONE;

        @Override
        public Future<Counter> read(EntryPoint at, String key) {
            long value = values.getOrDefault(key, 0L) - readsOlderBy;
            return reads
                    ? Future.succeededFuture(new Counter(value, value, "" + value))
                    : Future.failedFuture(new NoAnswerException("503"));
        }

        @Override
        public Future<WriteOutcome> write(EntryPoint at, String key, Counter on) {
            if (values.getOrDefault(key, 0L) != on.value()) {
                return Future.succeededFuture(WriteOutcome.REJECTED);
            }
            if (!losesWrites) {
                values.put(key, on.value() + 1);
            }
            return Future.succeededFuture(writeOutcome);
        }
    }

    private boolean increment() {
        return client.readAndIncrement().result();
    }

    private void checkAll() {
        keys.forEach(key -> assertTrue(client.checkFinalValue(key).succeeded()));
    }

    @Test
    void incrementsItsKeysInTurn() {
        assertTrue(increment() && increment() && increment());
        assertEquals(Map.of("a", 2L, "b", 1L), store.values);
        checkAll();
        assertEquals(List.of(), events.violations);
        assertEquals(6, events.successes);
    }

    @Test
    void findsAStaleRead() {
        assertTrue(increment() && increment());
        store.readsOlderBy = 1;
        increment();
        assertEquals(Kind.STALE, events.violations.get(0));
    }

    @Test
    void findsALostWriteWhenItReadsAgain() {
        store.losesWrites = true;
        assertTrue(increment() && increment());
        store.losesWrites = false;
        increment();
        assertEquals(List.of(Kind.STALE, Kind.LOST), events.violations);
    }

    @Test
    void findsALostWriteAtTheEnd() {
        increment();
        store.losesWrites = true;
        increment();
        checkAll();
        assertEquals(List.of(Kind.LOST), events.violations);
    }

    @Test
    void retriesAKeyUntilItSucceeds() {
        store.reads = false;
        assertFalse(increment());
        store.reads = true;
        store.writeOutcome = WriteOutcome.UNKNOWN;
        assertFalse(increment());
        store.writeOutcome = WriteOutcome.DONE;
        assertTrue(increment());
        assertEquals(Map.of("a", 2L), store.values);
        assertEquals(List.of(), events.violations);
        assertEquals(3, events.successes);
    }

    @Test
    void propagatesUnexpectedExceptions() {
        CounterClient broken = new CounterClient(
                "w1a",
                PORT,
                keys,
                new CounterStore() {
                    @Override
                    public Future<Counter> read(EntryPoint at, String key) {
                        return Future.failedFuture(new IllegalStateException());
                    }

                    @Override
                    public Future<WriteOutcome> write(EntryPoint at, String key, Counter on) {
                        return Future.succeededFuture(WriteOutcome.DONE);
                    }
                },
                events);
        assertTrue(broken.readAndIncrement().failed());
    }
}
