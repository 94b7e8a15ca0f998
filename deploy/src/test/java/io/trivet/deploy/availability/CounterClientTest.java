package io.trivet.deploy.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.deploy.availability.CounterChecker.Violation.Kind;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A client at a store that may be as bad as can be. */
class CounterClientTest {
    private static final FaultTarget.EntryPoint PORT = new FaultTarget.EntryPoint("w1", 1);

    private final Memory store = new Memory();
    private final Notes notes = new Notes();
    private final List<CounterChecker> keys = List.of(new CounterChecker("a"), new CounterChecker("b"));
    private final CounterClient client = new CounterClient("w1a", PORT, keys, store, notes);

    private static final class Notes implements CounterClient.Listener {
        private final List<Kind> violations = new ArrayList<>();
        private int successes;

        @Override
        public void succeeded(String client) {
            successes++;
        }

        @Override
        public void violated(String client, CounterChecker.Violation violation) {
            violations.add(violation.kind());
        }
    }

    /** Answers at once. */
    private static final class Memory implements CounterStore {
        private final Map<String, Long> values = new HashMap<>();
        private boolean forgets;
        private boolean reads = true;
        private long readsOlderBy;
        private CounterStore.WriteOutcome says = CounterStore.WriteOutcome.DONE;

        @Override
        public Future<CounterStore.Counter> read(FaultTarget.EntryPoint at, String key) {
            long value = values.getOrDefault(key, 0L) - readsOlderBy;
            return reads
                    ? Future.succeededFuture(new CounterStore.Counter(value, value, "" + value))
                    : Future.failedFuture(new NoAnswerException("503"));
        }

        @Override
        public Future<CounterStore.WriteOutcome> write(FaultTarget.EntryPoint at, String key, CounterStore.Counter on) {
            if (values.getOrDefault(key, 0L) != on.value()) {
                return Future.succeededFuture(CounterStore.WriteOutcome.REJECTED);
            }
            if (!forgets) {
                values.put(key, on.value() + 1);
            }
            return Future.succeededFuture(says);
        }
    }

    private boolean turn() {
        return client.readAndIncrement().result();
    }

    private void checkAll() {
        keys.forEach(key -> assertTrue(client.checkFinalValue(key).succeeded()));
    }

    @Test
    void countsItsKeysUpByTurns() {
        assertTrue(turn() && turn() && turn());
        assertEquals(Map.of("a", 2L, "b", 1L), store.values);
        checkAll();
        assertEquals(List.of(), notes.violations);
        assertEquals(6, notes.successes);
    }

    @Test
    void findsAStaleRead() {
        assertTrue(turn() && turn());
        store.readsOlderBy = 1;
        turn();
        assertEquals(Kind.STALE, notes.violations.get(0));
    }

    @Test
    void findsALostWriteWhenItReadsAgain() {
        store.forgets = true;
        assertTrue(turn() && turn());
        store.forgets = false;
        turn();
        assertEquals(List.of(Kind.STALE, Kind.LOST), notes.violations);
    }

    @Test
    void findsALostWriteAtTheEnd() {
        turn();
        store.forgets = true;
        turn();
        checkAll();
        assertEquals(List.of(Kind.LOST), notes.violations);
    }

    @Test
    void staysAtAKeyUntilItIsServed() {
        store.reads = false;
        assertFalse(turn());
        store.reads = true;
        store.says = CounterStore.WriteOutcome.UNKNOWN;
        assertFalse(turn());
        store.says = CounterStore.WriteOutcome.DONE;
        assertTrue(turn());
        assertEquals(Map.of("a", 2L), store.values);
        assertEquals(List.of(), notes.violations);
        assertEquals(3, notes.successes);
    }

    @Test
    void whatGoesWrongInThisProgramIsNotTakenForTheStores() {
        CounterClient broken = new CounterClient(
                "w1a",
                PORT,
                keys,
                new CounterStore() {
                    @Override
                    public Future<CounterStore.Counter> read(FaultTarget.EntryPoint at, String key) {
                        return Future.failedFuture(new IllegalStateException());
                    }

                    @Override
                    public Future<CounterStore.WriteOutcome> write(
                            FaultTarget.EntryPoint at, String key, CounterStore.Counter on) {
                        return Future.succeededFuture(CounterStore.WriteOutcome.DONE);
                    }
                },
                notes);
        assertTrue(broken.readAndIncrement().failed());
    }
}
