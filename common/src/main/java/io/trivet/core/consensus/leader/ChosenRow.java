package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.OperationOutcome.Found;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.PurgeWatermark;
import io.trivet.core.data.Row;
import java.util.Optional;

/**
 * What a leader knows of one key: the row that is chosen, if there is one, and whether its own acceptor holds exactly
 * that. It changes in the key's turn only.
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

    // ---------------------------------------------------------------- coming to know

    void learn(Optional<Row> found, boolean isStoredLocally) {
        restore(found, isStoredLocally);
        leader.env().listener().onLearned(leader.proposer().partition(), leader.ballot(), key, found);
        found.ifPresent(r -> leader.intake().observeId(r.state().recent().newestId()));
    }

    /** What this leader has known all the while. */
    void restore(Optional<Row> found, boolean isStoredLocally) {
        known = true;
        long before = valueBytes();
        row = found;
        leader.cache().addBytes(valueBytes() - before);
        storedLocally = isStoredLocally;
    }

    /** The own acceptor holds exactly what is known. */
    void markStoredLocally() {
        storedLocally = true;
    }

    /** Every member has forgotten the row, or will when it hears of it. */
    void onPurged() {
        learn(Optional.empty(), false);
    }

    /** The own acceptor has forgotten the row. */
    void onPurgedLocally() {
        storedLocally |= known && row.isEmpty();
    }

    /** The own acceptor said what became of a row of this key. */
    void onLocalAccept(Row sent, boolean stored) {
        boolean same = known && row.map(Row::stamp).equals(Optional.of(sent.stamp()));
        storedLocally |= same && stored;
    }

    // ---------------------------------------------------------------- what is known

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
        return row.map(known -> known.state().content().length()).orElse(0);
    }

    /** Absent, it is what remains of purged keys. */
    KeyState state(PurgeWatermark watermark) {
        return row.map(Row::state).orElseGet(watermark::absentKeyState);
    }

    long step() {
        return row.map(r -> r.stamp().step()).orElse(0L);
    }

    boolean isExpired() {
        return row.filter(r -> r.state().isExpired(leader.wallClockMillis())).isPresent();
    }

    /** What a read is answered. */
    Found readOutcome() {
        return new Found(row.filter(r -> !r.isTombstone())
                .map(r -> new Row(r.stamp(), r.state().withoutRecentOperations())));
    }
}
