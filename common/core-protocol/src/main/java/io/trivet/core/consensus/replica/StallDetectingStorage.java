package io.trivet.core.consensus.replica;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.UnreadableRowException;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Wraps a lane's storage and reports when it fails or stalls. A paused PostgreSQL hangs instead of failing, and its
 * worker must then let others lead (rule resign-if-database-stalls).
 */
public final class StallDetectingStorage implements ReplicaStorage {
    public interface Listener {
        /** Called once, on the first failure. The lane must discard its state, reconnect and recover. */
        void onLost(Throwable cause);

        /** The oldest pending commit, or the oldest pending read of keys, takes too long. The lane should resign. */
        void onStalled();

        /** The storage answers again after a stall. The lane may lead again. */
        void onRecovered();

        /** A query has failed at this row, but the storage stays usable. */
        default void onUnreadableRow(int partition, Optional<Bytes> key) {}
    }

    /** Large values make PostgreSQL create new files, which can take as long as a stall. */
    private static final int LARGE_COMMIT_FACTOR = 4;

    private final ReplicaStorage storage;
    private final PromiseCheck promises;
    private final Scheduler scheduler;
    private final Listener listener;
    // Reads use another connection, so their progress says nothing about commits.
    private final Progress commits;
    private final Progress reads;
    private int largeCommits;
    private boolean lost;

    public StallDetectingStorage(
            ReplicaStorage storage,
            PromiseCheck promises,
            Scheduler scheduler,
            LongSupplier stallMillis,
            Listener listener) {
        this.storage = storage;
        this.promises = promises;
        this.scheduler = scheduler;
        this.listener = listener;
        this.commits = new Progress(() -> (largeCommits > 0 ? LARGE_COMMIT_FACTOR : 1) * stallMillis.getAsLong());
        this.reads = new Progress(stallMillis);
    }

    public boolean isStalled() {
        return commits.stalled || reads.stalled;
    }

    @Override
    public Future<Map<Integer, AcceptorState>> recover() {
        return reportFailure(promises.recover(storage));
    }

    @Override
    public Future<CommitResult> commit(Write write) {
        if (!hasLargeRow(write)) {
            return commits.watch(() -> promises.commit(storage, write));
        }
        largeCommits++;
        return commits.watch(() -> promises.commit(storage, write)).andThen(done -> largeCommits--);
    }

    private static boolean hasLargeRow(Write write) {
        for (Row.Entry entry : write.rows()) {
            if (entry.row().state().variableBytes() > KeyState.Content.LARGE_BYTES) {
                return true;
            }
        }
        return false;
    }

    /** A verified leader cannot load keys without its own database, while the other replicas keep confirming it. */
    @Override
    public Future<List<Optional<Row>>> read(int partition, List<Bytes> keys) {
        return reads.watch(() -> storage.read(partition, keys));
    }

    /** Watches a trivial query like a read. Lists and scans cannot reveal a stall, because they may take long. */
    public Future<Void> watchProbe(Supplier<Future<Void>> query) {
        return reads.watch(query);
    }

    @Override
    public Future<Optional<RowStamp>> readStamp(int partition, Bytes key) {
        return reads.watch(() -> storage.readStamp(partition, key));
    }

    @Override
    public boolean hasSlowReads() {
        return storage.hasSlowReads();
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
    public Future<Void> checkIndexes(int partition, Bytes from, int limit) {
        return reportFailure(storage.checkIndexes(partition, from, limit));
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
    public Future<ListPage> listRows(int partition, KeySpan span, int limit) {
        return reportFailure(storage.listRows(partition, span, limit));
    }

    @Override
    public Future<ListPage> list(
            List<Integer> partitions, List<Integer> witnessed, KeySpan span, int limit, long valueBytes) {
        return reportFailure(storage.list(partitions, witnessed, span, limit, valueBytes));
    }

    @Override
    public Future<Void> saveMap(ClusterMap map) {
        return reportFailure(storage.saveMap(map));
    }

    @Override
    public Future<Void> checkFence() {
        return reportFailure(storage.checkFence());
    }

    private <T> Future<T> reportFailure(Future<T> result) {
        return result.onFailure(cause -> {
            if (cause instanceof UnreadableRowException damaged) {
                listener.onUnreadableRow(damaged.partition(), damaged.key());
            } else if (!lost) {
                lost = true;
                listener.onLost(cause);
            }
        });
    }

    /**
     * Watches the pending calls of one kind. Only the end of the oldest call counts as progress, because reads use
     * several connections, and the others keep answering while one hangs.
     */
    private final class Progress {
        private final SilenceTimer timer;
        private final Set<Object> pending = new LinkedHashSet<>();
        private long changes;
        private boolean timing;
        private boolean stalled;

        Progress(LongSupplier limitMillis) {
            this.timer = new SilenceTimer(scheduler, limitMillis, () -> changes, this::onSilence);
        }

        <T> Future<T> watch(Supplier<Future<T>> call) {
            if (pending.isEmpty()) {
                changes++;
            }
            Object ticket = new Object();
            pending.add(ticket);
            startTimer();
            return reportFailure(call.get()).onComplete(result -> {
                if (result.succeeded() || result.cause() instanceof UnreadableRowException) {
                    onCompleted(ticket);
                }
            });
        }

        private void onCompleted(Object ticket) {
            boolean wasOldest = pending.iterator().next() == ticket;
            pending.remove(ticket);
            if (!wasOldest) {
                return;
            }
            changes++;
            startTimer();
            if (stalled) {
                stalled = false;
                if (!isStalled()) {
                    listener.onRecovered();
                }
            }
        }

        /** The timer outlives the calls, because a busy lane would otherwise start and cancel it for each of them. */
        private void startTimer() {
            if (!timing && !pending.isEmpty()) {
                timing = true;
                timer.start();
            }
        }

        private void onSilence() {
            timing = false;
            if (!pending.isEmpty() && !lost) {
                boolean known = isStalled();
                stalled = true;
                if (!known) {
                    listener.onStalled();
                }
            }
        }
    }
}
