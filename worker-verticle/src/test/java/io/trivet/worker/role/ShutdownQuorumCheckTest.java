package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.Heartbeat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs as worker 1. Workers 0, 1 and 2 hold all six partitions and the cluster map. */
final class ShutdownQuorumCheckTest {
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode here = network.addNode("w1", 9_000);
    private final InMemoryNode zero = network.addNode("w0", 0);
    private final InMemoryNode two = network.addNode("w2", 0);
    private final ShutdownQuorumCheck guard = new ShutdownQuorumCheck(here.nodeList());
    private ClusterMap map = MembershipSamples.map(6);

    private void receiveHeartbeats(List<InMemoryNode> others) {
        others.forEach(other -> here.nodeList()
                .onHeartbeat(MembershipSamples.worker(other, other == zero ? 0 : 2, 1, map.version(), Map.of())));
    }

    private Optional<String> objection() {
        return guard.objectionToLeaving(1, map, guard.healthyOthers(1, map));
    }

    @Test
    void allowsLeavingWhileTheOthersFormAQuorum() {
        receiveHeartbeats(List.of(zero, two));
        assertEquals(Optional.empty(), objection());
    }

    @Test
    void objectsIfOnlyOneOfThreeWouldRemain() {
        receiveHeartbeats(List.of(zero));
        assertEquals(
                Optional.of("Without this worker 6 partitions would not be served, and the cluster map could not be "
                        + "changed: too few other replicas are healthy. The worker keeps running."
                        + " Retry when they are back."),
                objection());
    }

    @Test
    void ignoresWorkersWithoutRecentHeartbeats() {
        receiveHeartbeats(List.of(zero, two));
        network.advance(2_001);
        receiveHeartbeats(List.of(two));
        assertEquals(true, objection().isPresent());
    }

    @Test
    void considersOnlyTheWorkersOwnPartitions() {
        assertEquals(Optional.empty(), guard.objectionToLeaving(3, map, guard.healthyOthers(3, map)));
        PartitionConfig without = PartitionConfig.of(1, WorkerSet.of(0, 2));
        for (int partition = 0; partition < 5; partition++) {
            map = map.withPartition(partition, without, 0);
        }
        receiveHeartbeats(List.of(zero));
        assertEquals(
                "Without this worker 1 partition would not be served, and the cluster map could not be changed",
                objection().orElseThrow().split(":")[0]);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # w0      | this worker | w2        | may leave
            FULL      | FULL        | FULL      | true
            OK        | OK          | EXHAUSTED | false
            FULL      | FULL        | EXHAUSTED | false
            EXHAUSTED | OK          | EXHAUSTED | false
            OK        | EXHAUSTED   | OK        | true
            OK        | EXHAUSTED   | EXHAUSTED | true
            EXHAUSTED | EXHAUSTED   | EXHAUSTED | true
            """)
    void exhaustedWorkersLeaveFirst(DiskLevel first, DiskLevel own, DiskLevel last, boolean mayLeave) {
        reportDisk(zero, 0, first);
        reportDisk(here, 1, own);
        reportDisk(two, 2, last);
        assertEquals(
                Optional.of("Without this worker, writes would need a worker whose disk is exhausted")
                        .filter(text -> !mayLeave),
                objection().map(text -> text.split("\\.")[0]));
    }

    @Test
    void anExhaustedWorkerStaysIfAQuorumNeedsIt() {
        reportDisk(zero, 0, DiskLevel.OK);
        reportDisk(here, 1, DiskLevel.EXHAUSTED);
        assertEquals(true, objection().isPresent());
    }

    private void reportDisk(InMemoryNode sender, int number, DiskLevel disk) {
        Heartbeat heartbeat = MembershipSamples.worker(sender, number, 1, map.version(), Map.of());
        here.nodeList().onHeartbeat(MembershipSamples.withStorage(heartbeat, Heartbeat.Status.HEALTHY, disk));
    }

    @Test
    void objectsWhileANeededWorkerIsCatchingUp() {
        receiveHeartbeats(List.of(zero, two));
        here.nodeList().setFoundBehind(WorkerSet.of(2));
        assertEquals(
                "Another worker is still catching up on missed writes",
                objection().orElseThrow().split(",")[0]);
        assertEquals(Optional.empty(), guard.objectionToLeaving(2, map, WorkerSet.of(0, 1)), "it may leave itself");
    }
}
