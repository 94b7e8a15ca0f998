package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.OperationOutcome.Found;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import java.util.Optional;

/**
 * The chosen row of one key, once the leader knows it, and whether the local replica stores exactly that row. Only
 * tasks in the key's queue change the row.
 */
final class ChosenRow {
    private final Leader leader;
    private final Bytes key;
    private boolean known;
    private Optional<Row> row = Optional.empty();
    private boolean storedLocally;

    ChosenRow(Leader leader, Bytes key) {
        this.leader = leader;
        this.key = key;
    }

    void learn(Optional<Row> found, boolean isStoredLocally) {
        restore(found, isStoredLocally);
        leader.env().listener().onLearned(leader.proposer().partition(), leader.ballot(), key, found);
    }

    /** Like {@link #learn}, for a row that this leader has already learned and then packed. */
    void restore(Optional<Row> found, boolean isStoredLocally) {
        known = true;
        long before = valueBytes();
        row = found;
        leader.cache().addBytes(valueBytes() - before);
        storedLocally = isStoredLocally;
        leader.intents().onKnown(key, intent());
    }

    void markStoredLocally() {
        storedLocally = true;
    }

    /** The key is now absent, although the replicas may not have removed the tombstone yet. */
    void onPurged() {
        learn(Optional.empty(), false);
    }

    void onPurgedLocally() {
        storedLocally |= known && row.isEmpty();
    }

    void onLocalAccept(Row sent, boolean stored) {
        boolean same = known && row.map(Row::stamp).equals(Optional.of(sent.stamp()));
        storedLocally |= same && stored;
    }

    boolean isKnown() {
        return known;
    }

    boolean isStoredLocally() {
        return known && storedLocally;
    }

    Optional<Row> row() {
        return row;
    }

    long valueBytes() {
        return row.map(known -> known.state().variableBytes()).orElse(0);
    }

    Optional<Intent> intent() {
        return row.isPresent() ? row.get().state().intent() : Optional.empty();
    }

    /** Whether the local replica alone tells everything about the key. An intent may hide a committed value. */
    boolean isClean() {
        return isStoredLocally() && intent().isEmpty();
    }

    /** Whether a read can be answered from this row, without a write before it. */
    boolean isReadable() {
        return known && !isExpired() && intent().isEmpty();
    }

    /** Whether the next row only writes, commits or drops an intent. */
    boolean differsOnlyInIntent(KeyState next) {
        if (!known || intent().isEmpty() && next.intent().isEmpty()) {
            return false;
        }
        KeyState before = state(PurgeWatermark.NONE);
        return before.etag().equals(next.etag()) && before.version() == next.version();
    }

    /** A key without a row inherits its state from the watermark. */
    KeyState state(PurgeWatermark watermark) {
        return row.map(Row::state)
                .orElseGet(() -> leader.sharing(watermark)
                        .map(sharing -> sharing.inheritedBy(key, watermark))
                        .orElse(watermark)
                        .absentKeyState());
    }

    long step() {
        return row.map(r -> r.stamp().step()).orElse(0L);
    }

    private boolean isExpired() {
        return row.filter(r -> r.state().isExpired(leader.wallClockMillis())).isPresent();
    }

    Found readOutcome() {
        return row.isPresent() ? found(row.get().stamp(), row.get().state()) : new Found(Optional.empty());
    }

    /** Includes the tombstone of a shared key. Only reads that ask for it may get it. */
    static Found found(RowStamp stamp, KeyState state) {
        boolean known = state.isPresent() || !state.clock().shared().isEmpty();
        return new Found(known ? Optional.of(new Row(stamp, state.withoutRecentOperations())) : Optional.empty());
    }
}
