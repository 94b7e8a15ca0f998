package io.trivet.core.consensus.election;

import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import java.util.Optional;

/** Tracks the highest ballot that this node has seen for a partition, and creates higher ballots. */
public final class BallotGenerator {
    private final int self;
    private Ballot highest;

    public BallotGenerator(int self, Ballot promised) {
        this.self = self;
        this.highest = promised;
    }

    public void observe(Ballot ballot) {
        highest = Ballot.max(highest, ballot);
    }

    /** Returns empty if the config's epoch is outdated or has no rounds left. */
    public Optional<Ballot> next(PartitionConfig config) {
        int round = highest.roundAbove(config.epoch());
        if (round > Ballot.MAX_ROUND) {
            return Optional.empty();
        }
        highest = Ballot.of(config.epoch(), round, self);
        return Optional.of(highest);
    }

    public Ballot highest() {
        return highest;
    }
}
