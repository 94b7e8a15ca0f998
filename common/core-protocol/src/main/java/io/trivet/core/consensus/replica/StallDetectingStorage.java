package io.trivet.core.consensus.replica;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Wraps a lane's storage and reports when it fails or stalls. A paused PostgreSQL hangs instead of failing, and its
 * worker must then let others lead (R13).
 */
public final class StallDetectingStorage implements ReplicaStorage {
    public interface Listener {
        /** Called once, on the first failure. The lane must discard its state, reconnect and recover. */
        void onLost(Throwable cause);

        /** No pending commit has completed for too long. The lane should resign. */
        void onStalled();

        /** A commit has completed after a stall. The lane may lead again. */
        void onRecovered();
    }

    private final ReplicaStorage storage;
    private final Scheduler scheduler;
    private final LongSupplier stallMillis;
    private final Listener listener;
    private int pendingCommits;
    private long lastProgressMillis;
    private boolean checkScheduled;
    private boolean stalled;
    private boolean lost;

    public StallDetectingStorage(
            ReplicaStorage storage, Scheduler scheduler, LongSupplier stallMillis, Listener listener) {
        this.storage = storage;
        this.scheduler = scheduler;
        this.stallMillis = stallMillis;
        this.listener = listener;
    }

    public boolean isStalled() {
        return stalled;
    }

    @Override
    public Future<Map<Integer, AcceptorState>> recover() {
        return reportFailure(storage.recover());
    }

    @Override
    public Future<CommitResult> commit(Write write) {
        if (pendingCommits++ == 0) {
            lastProgressMillis = scheduler.nowMillis();
            scheduleCheck();
        }
        return reportFailure(storage.commit(write)).onSuccess(committed -> {
            pendingCommits--;
            recordProgress();
        });
    }

    private void recordProgress() {
        lastProgressMillis = scheduler.nowMillis();
        if (stalled) {
            stalled = false;
            listener.onRecovered();
        }
    }

    private void scheduleCheck() {
        if (!checkScheduled) {
            checkScheduled = true;
            scheduler.schedule(stallMillis.getAsLong(), this::checkForStall);
        }
    }

    private void checkForStall() {
        checkScheduled = false;
        if (pendingCommits == 0 || lost) {
            return;
        }
        if (!stalled && scheduler.nowMillis() - lastProgressMillis >= stallMillis.getAsLong()) {
            stalled = true;
            listener.onStalled();
        }
        scheduleCheck();
    }

    @Override
    public Future<List<Optional<Row>>> read(int partition, List<Bytes> keys) {
        return reportFailure(storage.read(partition, keys));
    }

    @Override
    public Future<ReplicaResponse.RangeDigest> digest(int partition, Bytes from, int limit) {
        return reportFailure(storage.digest(partition, from, limit));
    }

    @Override
    public Future<ReplicaResponse.KeyPage> listKeys(int partition, KeySelection selection, int limit) {
        return reportFailure(storage.listKeys(partition, selection, limit));
    }

    @Override
    public Future<ReplicaResponse.RowPage> readRange(int partition, Bytes from, int limit) {
        return reportFailure(storage.readRange(partition, from, limit));
    }

    @Override
    public Future<Long> settle(int partition, long position) {
        return reportFailure(storage.settle(partition, position));
    }

    @Override
    public Future<List<KeyExpiry>> earliestExpiries(int partition, List<Bytes> prefixes, int limit) {
        return reportFailure(storage.earliestExpiries(partition, prefixes, limit));
    }

    @Override
    public Future<ListPage> list(List<Integer> partitions, Bytes prefix, Bytes after, int limit, long valueBytes) {
        return reportFailure(storage.list(partitions, prefix, after, limit, valueBytes));
    }

    @Override
    public Future<Void> checkFence() {
        return reportFailure(storage.checkFence());
    }

    private <T> Future<T> reportFailure(Future<T> result) {
        return result.onFailure(cause -> {
            if (!lost) {
                lost = true;
                listener.onLost(cause);
            }
        });
    }
}
