package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.message.Impairments;
import io.trivet.worker.store.PostgresStore;
import io.trivet.worker.store.WorkerDatabase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class WorkerStateTest {
    private static final DatabaseLineage OWN = MembershipSamples.lineage(1, 5, 100);
    private static final DatabaseLineage OTHER = MembershipSamples.lineage(2, 3, 50);
    private static final Ballot BALLOT = Ballot.of(1, 1, 1);

    private final WorkerState workerState = new WorkerState(
            new WorkerDatabase.StartState(OWN, List.of(60L, 40L), Optional.empty(), Map.of(OTHER.identity(), OTHER)),
            Optional::empty);

    private static LaneStatus report(Status state, String reason, int partition, Map<UUID, DatabaseLineage> seen) {
        PostgresStore.Stats stats = new PostgresStore.Stats(1, 1, 10L * partition, 0, 0, 0, 0);
        return new LaneStatus(
                state,
                reason,
                Map.of(partition, BALLOT),
                Map.of(partition, 1),
                1,
                5,
                WorkerSet.empty(),
                2,
                7,
                Optional.of(stats),
                seen);
    }

    private static LaneStatus healthy(int partition) {
        return report(Status.HEALTHY, "", partition, Map.of());
    }

    @Test
    void addsUpTheKeysInDoubtAndTombstonesOfAllLanes() {
        workerState.updateLane(0, healthy(0));
        workerState.updateLane(1, healthy(1));
        assertEquals(4, workerState.keysInDoubt());
        assertEquals(14, workerState.tombstones());
    }

    @Test
    void mergesSavedAndReportedLineages() {
        assertEquals(Optional.of(OTHER), workerState.seenLineage(OTHER.identity()));
        workerState.recordLineage(MembershipSamples.lineage(2, 2, 60));
        DatabaseLineage furthest = workerState.seenLineage(OTHER.identity()).orElseThrow();
        assertEquals(3, furthest.incarnation());
        assertEquals(60, furthest.commitCount());
    }

    @Test
    void theCommitCountIncludesRetiredLanes() {
        WorkerState.CommitCounter counter =
                new WorkerState.CommitCounter(MembershipSamples.lineage(1, 4, 100), List.of(30L, 20L));
        assertEquals(MembershipSamples.lineage(1, 4, 100), counter.lineage());
        counter.update(1, 25);
        counter.update(0, 31);
        assertEquals(MembershipSamples.lineage(1, 4, 106), counter.lineage());
    }

    @Test
    void ignoresReportsAboutItsOwnDatabase() {
        workerState.recordLineage(MembershipSamples.lineage(1, 9, 999));
        assertEquals(Optional.empty(), workerState.seenLineage(OWN.identity()));
        assertEquals(List.of(OTHER), List.copyOf(workerState.seenLineages()));
    }

    @Test
    void isSupersededByALaterStartOfItsDatabase() {
        assertTrue(workerState.isSupersededBy(MembershipSamples.lineage(1, 6, 1)));
        assertFalse(workerState.isSupersededBy(OWN));
        assertFalse(workerState.isSupersededBy(MembershipSamples.lineage(1, 4, 1)));
        assertFalse(workerState.isSupersededBy(MembershipSamples.lineage(2, 6, 1)));
    }

    @Test
    void theStoreIsUnavailableUntilLanesReport() {
        assertEquals(Status.UNAVAILABLE, workerState.storeReport().status());
        assertEquals(Optional.of("the worker is starting"), workerState.problem());
    }

    @Test
    void reportsTheWorstStatusAndTheSlowestCommit() {
        workerState.updateLane(0, healthy(0));
        workerState.updateLane(1, report(Status.SLOW, "it hangs", 1, Map.of()));
        workerState.setSize(new WorkerDatabase.Size(7, 700, 0));
        assertEquals(new StoreReport(Status.SLOW, "it hangs", 10, 7, 700), workerState.storeReport());
        workerState.updateLane(1, healthy(1));
        assertEquals(Optional.empty(), workerState.problem());
    }

    @Test
    void reportsLeavingUnlessALaneIsUnhealthy() {
        workerState.updateLane(0, healthy(0));
        workerState.updateLane(1, healthy(1));
        workerState.setLeaving(true);
        assertEquals(Status.LEAVING, workerState.storeReport().status());
        assertTrue(workerState.problem().orElseThrow().contains("shutting down"));
        workerState.updateLane(1, report(Status.UNAVAILABLE, "it is gone", 1, Map.of()));
        assertEquals(new StoreReport(Status.UNAVAILABLE, "it is gone", 10, 0, 0), workerState.storeReport());
        workerState.updateLane(1, healthy(1));
        workerState.setLeaving(false);
        assertEquals(Optional.empty(), workerState.problem());
    }

    @Test
    void combinesTheLatestLeadershipsOfAllLanes() {
        workerState.updateLane(0, healthy(0));
        workerState.updateLane(1, healthy(3));
        workerState.updateLane(1, healthy(1));
        assertEquals(
                new PartitionReport(
                        Map.of(0, BALLOT, 1, BALLOT),
                        Map.of(0, 1, 1, 1),
                        2,
                        10,
                        Impairments.NONE,
                        WorkerSet.empty(),
                        WorkerSet.empty()),
                workerState.leadershipReport(Impairments.NONE, WorkerSet.empty()));
        assertEquals(Set.of(0, 1), workerState.ledPartitions());
    }

    @Test
    void recordsLineagesReportedByLanes() {
        DatabaseLineage third = MembershipSamples.lineage(3, 1, 1);
        workerState.updateLane(0, report(Status.HEALTHY, "", 0, Map.of(third.identity(), third)));
        assertEquals(Optional.of(third), workerState.seenLineage(third.identity()));
    }
}
