package io.trivet.core.consensus.key;

import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.protocol.OperationOutcome.Found;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import java.util.Optional;

/**
 * The chosen row of one key, once the leader knows it, and whether the local replica stores exactly that row. Only
 * tasks in the key's queue change the row.
 */
public final class ChosenRow {
    private final KeyContext context;
    private final KeyQueue.Cache cache;
    private final Bytes key;
    private boolean known;
    private Optional<Row> row = Optional.empty();
    private boolean storedLocally;

    ChosenRow(KeyContext context, KeyQueue.Cache cache, Bytes key) {
        this.context = context;
        this.cache = cache;
        this.key = key;
    }

    void learn(Optional<Row> found, boolean isStoredLocally) {
        restore(found, isStoredLocally);
        Leadership leadership = context.leadership();
        leadership.env().listener().onLearned(leadership.partition(), leadership.ballot(), key, found);
    }

    /** Like {@link #learn}, for a row that this leader has already learned and then packed. */
    public void restore(Optional<Row> found, boolean isStoredLocally) {
        known = true;
        long before = valueBytes();
        row = found;
        cache.addBytes(valueBytes() - before);
        storedLocally = isStoredLocally;
        if (key.equals(PartitionMetadata.KEY)) {
            context.leadership().setExpiredUpTo(PartitionMetadata.of(found).expiredUpTo());
        }
        context.intents().onKnown(key, intent());
    }

    void markStoredLocally() {
        storedLocally = true;
    }

    /** The key is now absent, although the replicas may not have removed the tombstone yet. */
    public void onPurged() {
        context.sent().observers().onPurged(key, row.orElseThrow());
        learn(Optional.empty(), false);
    }

    public void onPurgedLocally() {
        storedLocally |= known && row.isEmpty();
    }

    void onLocalAccept(Row sent, boolean stored) {
        boolean same = known && row.map(Row::stamp).equals(Optional.of(sent.stamp()));
        storedLocally |= same && stored;
    }

    public boolean isKnown() {
        return known;
    }

    public boolean isStoredLocally() {
        return known && storedLocally;
    }

    public Optional<Row> row() {
        return row;
    }

    public long valueBytes() {
        return row.map(known -> known.state().variableBytes()).orElse(0);
    }

    Optional<Intent> intent() {
        return row.isPresent() ? row.get().state().intent() : Optional.empty();
    }

    /** Whether the local replica alone tells everything about the key. An intent may hide a committed value. */
    public boolean isClean() {
        return isStoredLocally() && intent().isEmpty();
    }

    /** Whether a read can be answered from this row, without a write before it. */
    boolean isReadable() {
        return known && !isExpired() && intent().isEmpty();
    }

    /** Whether the next row only writes, commits or drops an intent, or only drops earlier versions. */
    boolean hasNoVisibleChange(KeyState next) {
        boolean sameHistory = row.isEmpty() || row.get().state().history().equals(next.history());
        if (!known || intent().isEmpty() && next.intent().isEmpty() && sameHistory) {
            return false;
        }
        KeyState before = state(PartitionMetadata.NONE);
        return before.etag().equals(next.etag()) && before.version() == next.version();
    }

    /** A key without a row inherits its state from the watermark. */
    KeyState state(PartitionMetadata metadata) {
        return row.map(Row::state)
                .orElseGet(() -> context.sharing()
                        .of(metadata)
                        .map(sharing -> sharing.inheritedBy(key, metadata))
                        .orElse(metadata)
                        .absentKeyState());
    }

    /** Whether a replica's row is this one. */
    public boolean isSameAs(Optional<Row> stored) {
        return stored.map(Row::stamp).equals(row.map(Row::stamp));
    }

    public boolean isBelow(Optional<Row> stored) {
        return stored.isPresent()
                && (row.isEmpty() || stored.get().stamp().isAbove(row.get().stamp()));
    }

    long step() {
        return stamp().step();
    }

    RowStamp stamp() {
        return row.isPresent() ? row.get().stamp() : RowStamp.NONE;
    }

    void onViolation(String action) {
        context.leadership().onViolation(action + ", while its chosen row of " + key + " has the stamp " + stamp());
    }

    /** Until the leader knows the metadata, any value with a TTL may have expired (rule follow-the-stored-time). */
    private boolean isExpired() {
        return row.filter(r -> r.state().expiresAt() != KeyState.NEVER)
                .filter(r -> !cache.isKnown(PartitionMetadata.KEY)
                        || r.state().isExpired(context.leadership().wallClockMillis()))
                .isPresent();
    }

    Found readOutcome() {
        return row.isPresent() ? Found.of(row.get().stamp(), row.get().state()) : new Found(Optional.empty());
    }
}
