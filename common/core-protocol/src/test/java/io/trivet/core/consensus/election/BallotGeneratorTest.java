package io.trivet.core.consensus.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BallotGeneratorTest {
    private static final int SELF = 4;
    private static final PartitionConfig SECOND = PartitionConfig.of(2, WorkerSet.of(3, 4, 5));

    private static Optional<Ballot> ballot(int epoch, int round) {
        return Optional.of(Ballot.of(epoch, round, SELF));
    }

    @Test
    void theNextBallotIsAboveThePromiseThatWasRecovered() {
        assertEquals(ballot(2, 8), new BallotGenerator(SELF, Ballot.of(2, 7, 5)).next(SECOND));
    }

    @Test
    void noRoundIsTakenTwice() {
        BallotGenerator ballots = new BallotGenerator(SELF, Ballot.NONE);
        assertEquals(ballot(2, 1), ballots.next(SECOND));
        assertEquals(ballot(2, 2), ballots.next(SECOND));
    }

    @Test
    void theNextBallotIsAboveEveryOneSeen() {
        BallotGenerator ballots = new BallotGenerator(SELF, Ballot.NONE);
        ballots.observe(Ballot.of(2, 9, 3));
        ballots.observe(Ballot.of(2, 5, 5));
        assertEquals(ballot(2, 10), ballots.next(SECOND));
        ballots.observe(Ballot.of(2, 10, 5));
        assertEquals(ballot(2, 11), ballots.next(SECOND));
    }

    @Test
    void aNewEpochBeginsWithItsFirstRound() {
        BallotGenerator ballots = new BallotGenerator(SELF, Ballot.of(2, 7, 5));
        assertEquals(ballot(3, 1), ballots.next(SECOND.withNextEpoch()));
    }

    @Test
    void hasNoBallotForAPastEpoch() {
        BallotGenerator ballots = new BallotGenerator(SELF, Ballot.of(3, 1, 5));
        assertEquals(Optional.empty(), ballots.next(SECOND));
        assertEquals(Ballot.of(3, 1, 5), ballots.highest());
    }

    @Test
    void hasNoBallotWhenRoundsAreExhausted() {
        BallotGenerator ballots = new BallotGenerator(SELF, Ballot.of(2, Ballot.MAX_ROUND - 1, 3));
        assertEquals(ballot(2, Ballot.MAX_ROUND), ballots.next(SECOND));
        assertEquals(Optional.empty(), ballots.next(SECOND));
        assertEquals(ballot(3, 1), ballots.next(SECOND.withNextEpoch()));
    }
}
