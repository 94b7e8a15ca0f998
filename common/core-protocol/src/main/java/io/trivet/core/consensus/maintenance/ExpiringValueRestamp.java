package io.trivet.core.consensus.maintenance;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.key.KeyQueue;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/**
 * Lets lists use the stored time although a replica cannot be compared. That replica may have an orphan of an earlier
 * leader that renews a value. So the leader gives each earlier value its own ballot shortly before it expires, which
 * puts the value above every orphan (rule stored-time-needs-comparison).
 */
final class ExpiringValueRestamp {
    /** Leaves at least a minute for values that expire together. A value that lives longer may never need a restamp. */
    private static final long AHEAD_MILLIS = 120_000;

    private final Leadership leadership;
    private final KeyCache cache;
    private Ballot startedUnder = Ballot.NONE;
    private long doneUntil = Long.MIN_VALUE;
    private Optional<KeySelection.Due> nextPage = Optional.empty();

    ExpiringValueRestamp(Leadership leadership, KeyCache cache) {
        this.leadership = leadership;
        this.cache = cache;
    }

    /** Whether no orphan can renew a value that expires up to this time. */
    boolean covers(long wallClockMillis) {
        return leadership.isUnchangedSince(startedUnder) && wallClockMillis <= doneUntil;
    }

    /** Handles one page, and returns whether another follows. The leader must be verified. */
    Future<Boolean> runIfDue() {
        if (!leadership.isUnchangedSince(startedUnder)) {
            startedUnder = leadership.ballot();
            doneUntil = Long.MIN_VALUE;
            nextPage = Optional.empty();
        }
        long now = leadership.wallClockMillis();
        if (covers(now + AHEAD_MILLIS / 2)) {
            return Future.succeededFuture(false);
        }
        KeySelection.Due due =
                nextPage.orElse(new KeySelection.Due(now + AHEAD_MILLIS, Math.max(0, doneUntil), Bytes.EMPTY));
        return leadership
                .proposer()
                .listOwnKeys(due)
                .compose(page -> restampAll(page.keys()).map(page))
                .map(page -> {
                    nextPage = page.hasMore() ? Optional.of(due.after(page.last())) : Optional.empty();
                    doneUntil = page.hasMore() ? page.last().dueAt() - 1 : due.until();
                    return page.hasMore();
                });
    }

    private Future<Void> restampAll(List<RowSummary> rows) {
        List<RowSummary> earlier = rows.stream()
                .filter(row -> !row.tombstone() && isEarlier(row.stamp()))
                .toList();
        return FutureSequence.forEachInBatches(earlier, row -> {
            // Watchers must not get a value again that has expired.
            boolean isDue = row.dueAt() <= leadership.wallClockMillis();
            return (isDue ? cache.expire(row.key()) : Future.succeededFuture())
                    .compose(expired -> restamp(cache.get(row.key())));
        });
    }

    private Future<Void> restamp(KeyQueue queue) {
        return queue.enqueue(() -> queue.ensureKnown()
                .compose(known -> queue.chosenRow()
                                .row()
                                .filter(row -> isEarlier(row.stamp()))
                                .isPresent()
                        ? queue.overwriteOrphan()
                        : Future.succeededFuture()));
    }

    private boolean isEarlier(RowStamp stamp) {
        return !leadership.isUnchangedSince(stamp.ballot());
    }
}
