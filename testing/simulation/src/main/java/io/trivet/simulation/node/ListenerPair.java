package io.trivet.simulation.node;

import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import java.util.Optional;

/** Passes each event of the protocol to two listeners. */
record ListenerPair(ConsensusListener first, ConsensusListener second) implements ConsensusListener {
    @Override
    public void onElected(int partition, Ballot ballot, PartitionConfig config) {
        first.onElected(partition, ballot, config);
        second.onElected(partition, ballot, config);
    }

    @Override
    public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean keptCache) {
        first.onBallotRenewed(partition, from, to, keptCache);
        second.onBallotRenewed(partition, from, to, keptCache);
    }

    @Override
    public void onLeadershipEnded(int partition, Ballot ballot, String reason) {
        first.onLeadershipEnded(partition, ballot, reason);
        second.onLeadershipEnded(partition, ballot, reason);
    }

    @Override
    public void onProposed(int partition, Bytes key, Row row, String reason) {
        first.onProposed(partition, key, row, reason);
        second.onProposed(partition, key, row, reason);
    }

    @Override
    public void onLearned(int partition, Ballot ballot, Bytes key, Optional<Row> row) {
        first.onLearned(partition, ballot, key, row);
        second.onLearned(partition, ballot, key, row);
    }

    @Override
    public void onChosen(int partition, Ballot ballot, Bytes key, Row row) {
        first.onChosen(partition, ballot, key, row);
        second.onChosen(partition, ballot, key, row);
    }

    @Override
    public void onIntentOverdue(int partition) {
        first.onIntentOverdue(partition);
        second.onIntentOverdue(partition);
    }

    @Override
    public void onListed(boolean isCached) {
        first.onListed(isCached);
        second.onListed(isCached);
    }

    @Override
    public void onVerified(int partition, Ballot ballot) {
        first.onVerified(partition, ballot);
        second.onVerified(partition, ballot);
    }

    @Override
    public void onSynced(int partition, Ballot ballot) {
        first.onSynced(partition, ballot);
        second.onSynced(partition, ballot);
    }

    @Override
    public void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {
        first.onPurge(partition, ballot, key, tombstone);
        second.onPurge(partition, ballot, key, tombstone);
    }

    @Override
    public void onViolation(String facts) {
        first.onViolation(facts);
        second.onViolation(facts);
    }

    @Override
    public void onDamage(RowDamage damage) {
        first.onDamage(damage);
        second.onDamage(damage);
    }

    @Override
    public void onKeyInDoubt(int partition, Bytes key) {
        first.onKeyInDoubt(partition, key);
        second.onKeyInDoubt(partition, key);
    }

    @Override
    public void onInternalError(int partition, Throwable error) {
        first.onInternalError(partition, error);
        second.onInternalError(partition, error);
    }

    @Override
    public void onRoundsExhausted(int partition) {
        first.onRoundsExhausted(partition);
        second.onRoundsExhausted(partition);
    }
}
