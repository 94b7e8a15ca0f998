package io.trivet.core.consensus.key;

import io.trivet.core.Scheduler;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.lock.LockCodec;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Keeps large locks from blocking a lane's event loop. Every operation on a lock goes through all its holders and
 * waiters. So the batches of large locks are short, and run one at a time with a pause for the other work.
 */
public final class LargeLockThrottle {
    /** About a hundred waiters. */
    private static final int LARGE_BYTES = 4 << 10;

    /** A batch reads at most this many bytes of locks, which takes a few milliseconds. */
    private static final int BYTES_PER_BATCH = 4 * LockCodec.MAX_BYTES;

    private final Scheduler scheduler;
    private Future<Void> lastTurn = Future.succeededFuture();

    public LargeLockThrottle(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Completes when a batch on this row may run. Only one batch of each key waits here. */
    Future<Void> turn(Optional<Row> row) {
        if (row.isEmpty() || LockCodec.bytesToDecode(row.get().state().content()) <= LARGE_BYTES) {
            return Future.succeededFuture();
        }
        lastTurn = lastTurn.compose(previous -> scheduler.delay(1));
        return lastTurn;
    }

    static int maxOperations(KeyState.Content content) {
        return BYTES_PER_BATCH / Math.max(1, LockCodec.bytesToDecode(content));
    }
}
