package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.StepReply.Observed;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.TransactionStep.Inspect;
import io.trivet.core.data.TransactionStep.Query;
import io.trivet.core.lock.LockCodec;
import io.trivet.core.lock.LockState;
import io.vertx.core.Future;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A blocked event loop looks like a dead worker. These tests count work, because its time differs between machines. */
class LargeLockTest {
    private static final int HOLDERS = Action.OnLock.MAX_PERMITS;

    private final ThreeReplicas cluster = new ThreeReplicas();
    private long ids;

    @BeforeEach
    void open() {
        cluster.open(ThreeReplicas.SELF);
    }

    private static KeyState.Content.Value lock(int holders, int waiters) {
        return (KeyState.Content.Value) LockCodec.encode(new LockState(
                IntStream.range(0, holders)
                        .mapToObj(i -> new LockState.Holder(new UUID(0, i), "", HOLDERS, 0, 1, 1, 1L << 50, false))
                        .toList(),
                IntStream.range(0, waiters)
                        .mapToObj(i -> new LockState.Waiter(new UUID(1, i), "", 1, 1L << 50))
                        .toList()));
    }

    private void storeFullLock(String key) {
        send(key, new Action.Put(lock(HOLDERS, 1_700).bytes(), LockCodec.MEDIA_TYPE, Action.NO_TTL));
        cluster.scheduler.advance(10);
    }

    private Future<OperationResponse> send(String key, Action action) {
        return cluster.execute(key, ++ids, action, false);
    }

    private Future<OperationResponse> inspect(String key, int conditions) {
        List<Condition> held = IntStream.range(0, conditions)
                .<Condition>mapToObj(i -> new Condition.Held(Bytes.utf8(key), new UUID(0, i)))
                .toList();
        return send(key, new Inspect(new Query(held, Query.NO_VALUE), false));
    }

    private long bytesAllocatedFor(int conditions) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        Future<OperationResponse> response = inspect("lock", conditions);
        cluster.scheduler.advance(10);
        assertEquals(Observed.NO_FAILURE, ((Observed) response.result().outcome()).failedCondition());
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void allConditionsOfARequestShareOneReadingOfTheLock() {
        storeFullLock("lock");
        assertTrue(bytesAllocatedFor(128) < 10 * bytesAllocatedFor(1));
    }

    @Test
    void eachTurnOfTheEventLoopServesFewRequestsAndOtherKeysPassThem() {
        List<String> locks = List.of("a", "b", "c");
        locks.forEach(this::storeFullLock);
        List<Future<OperationResponse>> flood = IntStream.range(0, 120)
                .mapToObj(i -> inspect(locks.get(i % locks.size()), 1))
                .toList();
        Future<OperationResponse> other = send("other", new Action.Increment(1));
        cluster.scheduler.advance(0);
        assertTrue(other.succeeded());

        for (int turn = 0; turn < 60; turn++) {
            assertTrue(flood.stream().filter(Future::isComplete).count() <= 10L * turn);
            cluster.scheduler.advance(1);
        }
        assertTrue(flood.stream().allMatch(Future::succeeded));
    }

    @Test
    void aValueWithMoreEntriesThanAcquisitionsCanMakeIsNotALock() {
        assertEquals(Optional.empty(), LockCodec.decode(lock(HOLDERS + 1, 0)));
        assertEquals(Optional.empty(), LockCodec.decode(lock(1, 2_730)));
        assertTrue(LockCodec.decode(lock(HOLDERS, 1_730)).isPresent());
    }
}
