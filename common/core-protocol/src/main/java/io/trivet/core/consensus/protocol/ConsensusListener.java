package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import java.util.Optional;

/** Receives protocol events, for logs, metrics, watches and the simulation's invariants. */
public interface ConsensusListener {
    default void onElected(int partition, Ballot ballot, PartitionConfig config) {}

    /** The leader has moved to a higher ballot. {@link #onElected} follows. */
    default void onBallotRenewed(int partition, Ballot from, Ballot to, boolean keptCache) {}

    default void onLeadershipEnded(int partition, Ballot ballot, String reason) {}

    /** The leader is about to send a row with a new stamp to the replicas. */
    default void onProposed(int partition, Bytes key, Row row, String reason) {}

    /** The leader will base its reads and writes of the key on this row. Empty means that the key has no row. */
    default void onLearned(int partition, Ballot ballot, Bytes key, Optional<Row> row) {}

    /** A quorum has stored the row. Watches need no row that only changes an intent or a history, so it is left out. */
    default void onChosen(int partition, Ballot ballot, Bytes key, Row row) {}

    /** An intent has outlasted its patience, so its leader tries to end it. The gateway is slow or has died. */
    default void onIntentOverdue(int partition) {}

    /** The lane serves its part of a list. */
    default void onListed(boolean isCached) {}

    default void onVerified(int partition, Ballot ballot) {}

    /** The next voters have all chosen rows, so the replica change may complete. */
    default void onSynced(int partition, Ballot ballot) {}

    default void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {}

    /** A self-check has found a bug or lost state, and the replica has stopped. The facts contain no values. */
    void onViolation(String facts);

    /** This damage is certain. It may be reported again. */
    default void onDamage(RowDamage damage) {}

    /** A replica of the key is damaged, and the reachable replicas cannot tell the right row. Its requests fail. */
    default void onKeyInDoubt(int partition, Bytes key) {}

    /** A task failed because of a bug. A later maintenance pass or the next leader repeats the work. */
    default void onInternalError(int partition, Throwable error) {}

    /** The epoch has no ballot rounds left, so the partition needs a new epoch. */
    default void onRoundsExhausted(int partition) {}
}
