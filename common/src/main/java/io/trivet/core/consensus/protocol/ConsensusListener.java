package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import java.util.Optional;

/** Is told what happens: the host's metrics and events, the simulation's invariants and trace. */
public interface ConsensusListener {
    ConsensusListener NONE = new ConsensusListener() {};

    default void onElected(int partition, Ballot ballot, PartitionConfig config) {}

    /** A leader has prepared again, and kept what it knew or not; that it leads is told next. */
    default void onBallotRenewed(int partition, Ballot from, Ballot to, boolean keptCache) {}

    default void onLeadershipEnded(int partition, Ballot ballot, String reason) {}

    /** A row is about to be sent to the members for the first time under this stamp. */
    default void onProposed(int partition, Bytes key, Row row, String reason) {}

    /** What a leader knows of a key from now on: what it will answer and build upon. */
    default void onLearned(int partition, Ballot ballot, Bytes key, Optional<Row> row) {}

    /** A quorum has this row. */
    default void onChosen(int partition, Ballot ballot, Bytes key, Row row) {}

    default void onVerified(int partition, Ballot ballot) {}

    /** Every chosen row is where the config to come needs it. */
    default void onSynced(int partition, Ballot ballot) {}

    default void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {}

    /** Two rows with one stamp: this member answers nothing but prepares of the partition any more. */
    default void onConflictingRows(int partition) {}

    /** A newer config than this worker's was told; the map that holds it should be fetched. */
    default void onNewerConfig(int partition, PartitionConfig config) {}

    /** A mistake in this code: what it was about to do was not done, and is tried again by whoever leads next. */
    default void onInternalError(int partition, Throwable error) {}

    /** The rounds of this epoch have run out: the partition needs a new epoch. */
    default void onRoundsExhausted(int partition) {}
}
