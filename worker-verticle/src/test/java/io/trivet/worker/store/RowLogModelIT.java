package io.trivet.worker.store;

import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaStorage.RowStatus;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.TestRows;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Compares a store with a plain map under random writes, purges, clearings, scans and reconnects. The statements
 * overlap, and the log is so small that it is often full. {@code -Dtrivet.log.rounds} makes the test longer.
 */
@ExtendWith(SharedPostgresExtension.class)
class RowLogModelIT {
    private static final int P = 0;
    private static final List<Bytes> KEYS =
            IntStream.range(0, 8).mapToObj(i -> Bytes.utf8("k" + i)).toList();

    /** With one row in each statement, every write has exactly one possible outcome. */
    private static final StoreSettings TINY = new StoreSettings(
            0, 1, 1 << 20, 500, 30, 15_000, StoreSettings.Database.DEFAULT, new StoreSettings.Log(12 << 10, 1, 0));

    private final Random random = new Random(1);
    private final Map<Bytes, Row> model = new HashMap<>();
    private EventLoopStore store;

    @Test
    void behavesLikeAMap(TestDatabase database) {
        TestDatabase.WorkerRun worker = database.start(1, TINY);
        store = worker.connect();
        for (int round = 0; round < Integer.getInteger("trivet.log.rounds", 300); round++) {
            await(Future.all(Stream.generate(this::randomCall).limit(8).toList()));
            if (random.nextInt(30) == 0) {
                store = worker.connect();
            }
            assertEquals(
                    KEYS.stream()
                            .map(key -> Optional.ofNullable(model.get(key)))
                            .toList(),
                    await(store.read(P, KEYS)));
            if (random.nextInt(10) == 0) {
                assertEquals(
                        KEYS.stream()
                                .filter(model::containsKey)
                                .map(key -> TestRows.summary(key, model.get(key)))
                                .toList(),
                        await(store.listKeys(P, new KeySelection.All(Bytes.EMPTY), 100))
                                .keys());
            }
        }
    }

    private Future<?> randomCall() {
        Bytes key = KEYS.get(random.nextInt(KEYS.size()));
        int choice = random.nextInt(200);
        if (choice == 0) {
            model.clear();
            return store.commit(Write.acceptorState(P, TestRows.promised(1), true));
        }
        if (choice < 6 && model.containsKey(key)) {
            return store.commit(Write.removal(P, key, model.remove(key).stamp()));
        }
        return choice < 16 ? store.digest(P, Bytes.EMPTY, 1_000) : write(key);
    }

    private Future<?> write(Bytes key) {
        Row before = model.get(key);
        int step = before == null ? 40 : (int) before.stamp().step() + random.nextInt(6) - 1;
        Row.Entry entry =
                RowLogTest.hotRow(key.text(), step, "v".repeat(random.nextInt(10) == 0 ? 5_000 : random.nextInt(2)));
        if (before == null || entry.row().stamp().isAbove(before.stamp())) {
            model.put(key, entry.row());
        }
        Row after = model.get(key);
        RowStatus expected = after.equals(entry.row())
                ? RowStatus.STORED
                : after.stamp().step() == step ? RowStatus.CONFLICT : RowStatus.SUPERSEDED;
        return store.commit(TestRows.write(P, entry))
                .expecting(result -> result.rows().equals(List.of(expected)));
    }
}
