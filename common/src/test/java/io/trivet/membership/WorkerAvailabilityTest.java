package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.planning.ClusterHealth;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Of workers 0, 1 and 2 the first two are heard all the time, unless a test says otherwise. */
final class WorkerAvailabilityTest {
    private static final long GRACE = 30_000;

    private final InMemoryNetwork street = new InMemoryNetwork();
    private final InMemoryNode here = street.addNode("c1", 5_000);
    private final InMemoryNode zero = street.addNode("w0", 0);
    private final InMemoryNode one = street.addNode("w1", 0);
    private final InMemoryNode two = street.addNode("w2", 0);
    private final ClusterMapTracker maps = new ClusterMapTracker();
    private final WorkerAvailability attendance = new WorkerAvailability(
            here.nodeList(), here.scheduler(), new FailureDetectionSettings(2_000, 6_000, GRACE));
    private Status ofOne = Status.HEALTHY;
    private ClusterMap map = MembershipSamples.map(4);

    WorkerAvailabilityTest() {
        maps.offer(map);
        attendance.start(maps);
        zero.startHeartbeats(() -> MembershipSamples.worker(zero, 0, 1, 1, Map.of()));
        one.startHeartbeats(() -> worker(one, 1, OptionalInt.of(1), ofOne, Map.of(3, 7)));
    }

    private static Heartbeat worker(
            InMemoryNode at, int database, OptionalInt number, Status status, Map<Integer, Integer> synced) {
        return new Heartbeat(
                MembershipSamples.node(Heartbeat.Role.WORKER, at.session(), at.session(), number, 1),
                Optional.of(MembershipSamples.CLUSTER),
                Optional.of(MembershipSamples.lineage(database, 1, 0)),
                1,
                new PartitionReport(Map.of(), synced, 0, 0),
                new StoreReport(status, "", 0, 0, 0),
                0,
                0);
    }

    private ClusterHealth situation() {
        return attendance.clusterHealth(map);
    }

    private static WorkerSet workers(int... numbers) {
        return WorkerSet.of(numbers);
    }

    @Test
    void whoIsHeardAndWellIsUp() {
        street.advance(1_000);
        assertEquals(workers(0, 1), situation().up());
        assertEquals(workers(), situation().down());
    }

    @Test
    void whoStaysSilentIsDownAndAfterTheGraceLost() {
        street.advance(5_900);
        assertEquals(workers(), situation().down());
        street.advance(600);
        assertEquals(workers(2), situation().down());
        assertEquals(workers(), situation().lost());
        street.advance(GRACE);
        assertEquals(workers(2), situation().lost());
    }

    @Test
    void whoComesBackIsUpAndItsGraceBeginsAnew() {
        street.advance(GRACE);
        two.startHeartbeats(() -> MembershipSamples.worker(two, 2, 1, 1, Map.of()));
        street.advance(2_000);
        assertEquals(workers(0, 1, 2), situation().up());
        two.freeze(GRACE);
        street.advance(GRACE - 1_000);
        assertEquals(workers(2), situation().down());
        assertEquals(workers(), situation().lost());
    }

    @Test
    void aWorkerWithoutItsDatabaseCountsAsSilent() {
        street.advance(1_000);
        ofOne = Status.UNAVAILABLE;
        street.advance(3_000);
        assertEquals(workers(0), situation().up());
        street.advance(4_000);
        assertEquals(workers(1, 2), situation().down());
    }

    @Test
    void aWorkerThatNobodyHasVouchedForDoesNotCount() {
        two.startHeartbeats(() -> worker(two, 2, OptionalInt.empty(), Status.HEALTHY, Map.of()));
        street.advance(7_000);
        assertEquals(workers(2), situation().down());
    }

    @Test
    void afterAFreezeOfItsOwnNobodyIsDownBeforeAFullTimeout() {
        street.advance(1_000);
        here.freeze(60_000);
        street.advance(60_000);
        assertEquals(workers(), situation().down());
        street.advance(5_900);
        assertEquals(workers(), situation().down());
        street.advance(700);
        assertEquals(workers(2), situation().down());
        assertEquals(workers(), situation().lost());
    }

    @Test
    void afterAFreezeOfItsOwnNobodyIsUpBeforeTheDeadCouldBeMissed() {
        two.startHeartbeats(() -> MembershipSamples.worker(two, 2, 1, 1, Map.of()));
        street.advance(1_000);
        assertEquals(workers(0, 1, 2), situation().up());
        here.freeze(60_000);
        street.advance(1_000);
        two.freeze(GRACE * 10);
        street.advance(59_000);
        assertEquals(workers(), situation().up());
        street.advance(2_400);
        assertEquals(workers(), situation().up(), "what it said before may be heard only now");
        street.advance(200);
        assertEquals(workers(0, 1), situation().up());
    }

    @Test
    void whoWasReplacedUnderItsNameIsLostAtOnce() {
        map = map.withWorker(
                new WorkerInfo(3, MembershipSamples.identity(9), "w2", 1, 0, WorkerInfo.State.ACTIVE, "", ""));
        maps.offer(map);
        street.advance(7_000);
        assertEquals(workers(), situation().lost());
        two.startHeartbeats(() -> worker(two, 9, OptionalInt.of(3), Status.HEALTHY, Map.of()));
        street.advance(1_000);
        assertEquals(workers(2), situation().lost());
    }

    @Test
    void anOperatorMayGiveUpOnTheDown() {
        street.advance(7_000);
        attendance.markDownWorkersLost();
        assertEquals(workers(2), situation().lost());
    }

    @Test
    void whatLeadersSayIsSyncedIsKnown() {
        street.advance(1_000);
        assertEquals(Map.of(3, 7), situation().syncedEpochs());
    }

    @Test
    void aWorkerThatTheMapHasJustNamedGetsTimeToStart() {
        WorkerAvailability beforeBootstrap = new WorkerAvailability(
                here.nodeList(), here.scheduler(), new FailureDetectionSettings(2_000, 6_000, 0));
        beforeBootstrap.start(new ClusterMapTracker());
        ofOne = Status.UNAVAILABLE;
        street.advance(10_000);
        assertEquals(workers(2), beforeBootstrap.clusterHealth(map).lost());
        street.advance(7_000);
        assertEquals(workers(1, 2), beforeBootstrap.clusterHealth(map).lost());
    }
}
