package io.trivet.worker.store;

import static io.trivet.fixture.Waits.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.PromiseCheck;
import io.trivet.core.consensus.replica.StallDetectingStorage;
import io.trivet.core.data.Bytes;
import io.trivet.fixture.Waits;
import io.trivet.memory.PostgresSizes;
import io.trivet.postgres.ProcessControl;
import io.trivet.worker.store.connection.OldSessionTerminator;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.pgclient.PgConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A lane whose reads are slow uses several connections, and still notices if one of them hangs or is fenced. */
@ExtendWith(SharedPostgresExtension.class)
class ParallelReadsIT implements StallDetectingStorage.Listener {
    private static final List<Bytes> KEY = List.of(Bytes.utf8("k"));
    private static final long STALL_MILLIS = 1_000;
    private static final String READERS =
            "from pg_stat_activity where starts_with(application_name, '" + OldSessionTerminator.readLabel(0) + "')";

    private final Promise<Void> stalled = Promise.promise();
    private final Promise<Void> recovered = Promise.promise();
    private TestDatabase database;
    private EventLoopStore store;
    private ProcessControl firstReader;

    /** A lock delays the first read by 500 ms, so the lane takes its disk for slow for many further reads. */
    @BeforeEach
    void readSlowly(TestDatabase shared) {
        database = shared;
        store = database.start().connect();
        assertFalse(store.store().hasSlowReads());
        PgConnection blocker = lockRows();
        Future<?> read = store.read(0, KEY);
        String blocked = "select pid " + READERS + " and wait_event_type = 'Lock'";
        database.await(blocked + " and now() - query_start > '500 ms'");
        firstReader = new ProcessControl(database.sql(blocked).get(0).getInteger(0), "postgres");
        database.sql(blocker, "rollback");
        await(read);
    }

    @AfterEach
    void resume() {
        firstReader.unpause();
    }

    @Test
    void slowReadsUseAllConnections() {
        assertTrue(store.store().hasSlowReads());
        PgConnection blocker = lockRows();
        List<Future<?>> reads =
                Stream.<Future<?>>generate(() -> store.read(0, KEY)).limit(20).toList();
        database.await("select " + READERS + " and wait_event_type = 'Lock' having count(*) = "
                + PostgresSizes.READ_CONNECTIONS);
        database.sql(blocker, "rollback");
        reads.forEach(Waits::await);
    }

    @Test
    void aFurtherConnectionChecksTheFence() {
        firstReader.pause();
        store.read(0, KEY);
        await(store.read(0, KEY));
        database.sql("update fences set fence = fence + 1");
        assertEquals(Kind.FENCED, StoreTestLoop.failure(store.read(0, KEY)).kind());
    }

    @Test
    void oneHungReadIsAStallAlthoughOtherReadsComplete() {
        PromiseCheck promises = new PromiseCheck(new HashMap<>(), AssertionError::new, AssertionError::new);
        StallDetectingStorage monitor =
                new StallDetectingStorage(store.store(), promises, store.loop().scheduler(), () -> STALL_MILLIS, this);
        Supplier<Future<?>> read = () -> store.loop().onLoop(() -> monitor.read(0, KEY));

        firstReader.pause();
        Future<?> hung = read.get();
        // Many more reads would make the disk look fast, so that a read would wait behind the hung read.
        Waits.within(Duration.ofSeconds(8))
                .pollInterval(Duration.ofMillis(STALL_MILLIS / 5))
                .until(() -> {
                    await(read.get());
                    return stalled.future().isComplete();
                });
        await(read.get());
        assertFalse(hung.isComplete() || recovered.future().isComplete());

        firstReader.unpause();
        await(hung);
        await(recovered.future());
    }

    private PgConnection lockRows() {
        PgConnection blocker = database.session();
        database.sql(blocker, "begin; lock table rows");
        return blocker;
    }

    @Override
    public void onStalled() {
        stalled.tryComplete();
    }

    @Override
    public void onRecovered() {
        recovered.tryComplete();
    }

    @Override
    public void onLost(Throwable cause) {
        recovered.tryFail(cause);
    }
}
