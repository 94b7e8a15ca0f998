package io.trivet.core.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.leader.LaneResources;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.listing.SnapshotMark.Step;
import io.trivet.core.topology.ClusterMap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how long a lane rests after a hold (rule rest-after-hold). */
final class LaneSnapshotsTest {
    private static final Ballot BALLOT = Ballot.of(1, 1, 1);
    private static final ClusterMap MAP = ConsensusFixtures.map(1);

    private final ManualScheduler scheduler = new ManualScheduler();
    private final LaneResources lane =
            new LaneResources(ConsensusFixtures.isolatedEnvironment(scheduler, ConsensusSettings.DEFAULT));
    private final Leader leader = new Leader(lane, 0, MAP.config(0), BALLOT, new BallotGenerator(1, BALLOT));
    private final LaneSnapshots snapshots = new LaneSnapshots(scheduler, LimitRegistry.unread());

    @Test
    void eachOfTheFirstThreeSnapshotsLengthensTheRest() {
        assertEquals(30, restAfterHold(10, List.of(1)));
        assertEquals(60, restAfterHold(10, List.of(1, 3)));
        assertEquals(90, restAfterHold(10, List.of(1, 3, 5)));
        assertEquals(90, restAfterHold(10, List.of(1, 3, 5, 7)));
    }

    @Test
    void aSnapshotThatAsksAgainCountsOnce() {
        assertEquals(30, restAfterHold(10, List.of(1, 1)));
    }

    @Test
    void aLaneRestsAtMostThreeSeconds() {
        assertEquals(3_000, restAfterHold(500, List.of(1, 3, 5)));
    }

    @Test
    void anOverdueSnapshotPostponesMostOfTheRest() {
        send(1, Step.HOLD);
        scheduler.stall(49);
        snapshots.release(1);
        assertEquals(50, send(3, Step.HOLD).restMillis(), "writers always get as long as the hold took");

        scheduler.advance(50);

        assertEquals(100 + 30, restAfterHold(10, List.of(3)));
    }

    /** Lets the snapshots share one hold, and waits until the rest is over. */
    private long restAfterHold(long holdMillis, List<Integer> snapshotIds) {
        snapshotIds.forEach(id -> send(id, Step.HOLD));
        // The lane also counts the millisecond in which the hold ends.
        scheduler.stall(holdMillis - 1);
        snapshotIds.forEach(snapshots::release);
        long restMillis = send(1, Step.MARK).restMillis();
        scheduler.advance(restMillis);
        return restMillis;
    }

    private SnapshotMark.Answer send(long snapshotId, Step step) {
        LaneQuery query = new LaneQuery(List.of(0), KeySpan.of(Bytes.EMPTY, Bytes.EMPTY), 1, false, snapshotId);
        return snapshots.mark(
                new SnapshotMark(query, step), MAP, new LeaderGroup(List.of(0), any -> Optional.of(leader), scheduler));
    }
}
