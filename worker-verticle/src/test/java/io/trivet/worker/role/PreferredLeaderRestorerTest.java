package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterPolicy;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Impairments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs as worker 1, the preferred leader of partitions 1 and 4. Worker 0 is preferred for partitions 0 and 3. */
final class PreferredLeaderRestorerTest {
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode here = network.addNode("w1", 9_000);
    private final InMemoryNode zero = network.addNode("w0", 0);
    private final PreferredLeaderRestorer restorer = new PreferredLeaderRestorer(here.nodeList());
    private ClusterMap map = MembershipSamples.map(6);
    private Set<Integer> led = Set.of(0, 1, 2, 3, 4, 5);
    private long incarnation = 1;
    private Impairments own = Impairments.NONE;
    private Impairments ofZero = Impairments.NONE;

    private Heartbeat heartbeat(long mapVersion) {
        Heartbeat sample = MembershipSamples.worker(zero, 0, 1, mapVersion, Map.of());
        return new Heartbeat(
                sample.node(),
                sample.cluster(),
                Optional.of(MembershipSamples.lineage(0, incarnation, 0)),
                mapVersion,
                new Heartbeat.PartitionReport(Map.of(), Map.of(), 0, 0, ofZero, WorkerSet.empty(), WorkerSet.empty()),
                sample.store(),
                0,
                0);
    }

    private List<Integer> due(Set<Integer> led) {
        return restorer.dueTransfers(1, own, map, led, here.scheduler().nowMillis()).stream()
                .map(PreferredLeaderRestorer.Transfer::partition)
                .toList();
    }

    private void pass(long millis, long mapVersion) {
        for (long passed = 0; passed < millis; passed += 500) {
            here.nodeList().onHeartbeat(heartbeat(mapVersion));
            due(led);
            network.advance(500);
        }
        here.nodeList().onHeartbeat(heartbeat(mapVersion));
    }

    @Test
    void returnsPartitionsOnceThePreferredLeaderIsStable() {
        pass(1_500, 1);
        assertEquals(List.of(), due(Set.of(0, 1, 3)));
        pass(500, 1);
        assertEquals(List.of(0, 3), due(Set.of(0, 1, 3)));
    }

    @Test
    void anImpairedWorkerGivesAwayTheAffectedPartitions() {
        pass(2_000, 1);
        own = new Impairments(false, false, Set.of(4), DiskLevel.OK, DamageReport.NONE);
        assertEquals(List.of(4), due(Set.of(1, 4)));
        own = new Impairments(true, false, Set.of(), DiskLevel.OK, DamageReport.NONE);
        assertEquals(List.of(1, 4), due(Set.of(1, 4)));
    }

    @Test
    void aWorkerThatIsCatchingUpReplacesOnlyAnImpairedLeader() {
        here.nodeList().setFoundBehind(WorkerSet.of(0));
        pass(2_000, 1);
        assertEquals(List.of(), due(Set.of(0, 3)));
        own = new Impairments(false, false, Set.of(3), DiskLevel.OK, DamageReport.NONE);
        assertEquals(List.of(3), due(Set.of(0, 3)));
    }

    @Test
    void anImpairedWorkerGetsNoAffectedPartition() {
        ofZero = new Impairments(false, false, Set.of(0), DiskLevel.OK, DamageReport.NONE);
        pass(2_000, 1);
        assertEquals(List.of(3), due(Set.of(0, 3)));
    }

    @Test
    void anImpairedWorkerKeepsLeadingIfTheOthersAreImpairedOrDown() {
        own = new Impairments(true, false, Set.of(), DiskLevel.OK, DamageReport.NONE);
        ofZero = new Impairments(false, false, Set.of(1), DiskLevel.OK, DamageReport.NONE);
        pass(2_000, 1);
        assertEquals(List.of(4), due(Set.of(1, 4)));
        network.advance(2_001);
        assertEquals(List.of(), due(Set.of(1, 4)));
    }

    @Test
    void aRestartedWorkerGetsItsPartitionsBackGradually() {
        pass(2_000, 1);
        incarnation++;
        pass(1_500, 1);
        assertEquals(List.of(), due(led));
        pass(15_000, 1);
        assertEquals(List.of(0), due(led));
        pass(500, 1);
        assertEquals(List.of(0, 3), due(led));
    }

    @Test
    void keepsPartitionsWhosePreferredLeaderIsDown() {
        pass(3_000, 1);
        assertEquals(List.of(), due(Set.of(1, 2, 5)));
    }

    @Test
    void missedHeartbeatsRestartTheWait() {
        pass(3_000, 1);
        network.advance(2_001);
        assertEquals(List.of(), due(Set.of(0)));
        pass(1_500, 1);
        assertEquals(List.of(), due(Set.of(0)));
        pass(500, 1);
        assertEquals(List.of(0), due(Set.of(0)));
    }

    @Test
    void waitsUntilThePreferredLeaderHasTheMap() {
        map = map.withPartition(4, map.config(4), 0);
        pass(3_000, 1);
        assertEquals(List.of(), due(Set.of(4)));
        pass(2_000, 2);
        assertEquals(List.of(4), due(Set.of(4)));
    }

    @Test
    void doesNotReturnAPartitionRightAfterFailover() {
        led = Set.of();
        pass(3_000, 1);
        assertEquals(List.of(), due(Set.of(0)));
        network.advance(1_500);
        assertEquals(List.of(), due(Set.of(0)));
        network.advance(501);
        assertEquals(List.of(), due(Set.of(0)));
    }

    @Test
    void returnsAPartitionAfterFailoverIfHeartbeatsContinue() {
        led = Set.of();
        pass(3_000, 1);
        led = Set.of(0);
        pass(2_000, 1);
        assertEquals(List.of(0), due(Set.of(0)));
    }

    private void giveBack() {
        restorer.recordTransfer(
                new PreferredLeaderRestorer.Transfer(0, 0), here.scheduler().nowMillis());
    }

    @Test
    void backsOffIfThePreferredLeaderLosesThePartitionAgain() {
        pass(2_000, 1);
        giveBack();
        pass(3_000, 1);
        assertEquals(List.of(3), due(Set.of(0, 3)), "the backoff applies to one partition only");
        pass(1_000, 1);
        assertEquals(List.of(0, 3), due(Set.of(0, 3)), "one brief stall costs only a few seconds");
    }

    @Test
    void everyFurtherLossDoublesTheBackoff() {
        pass(2_000, 1);
        for (long backoff = 4_000; backoff <= 256_000; backoff *= 2) {
            giveBack();
            pass(backoff - 500, 1);
            assertEquals(List.of(3), due(Set.of(0, 3)), "before " + backoff + " ms");
            // The loss may come long after the transfer.
            pass(20_000, 1);
            assertEquals(List.of(0, 3), due(Set.of(0, 3)), "after " + backoff + " ms");
        }
    }

    @Test
    void aLongLeadershipResetsTheBackoff() {
        pass(2_000, 1);
        giveBack();
        pass(120_000, 1);
        giveBack();
        pass(4_000, 1);
        assertEquals(List.of(0, 3), due(Set.of(0, 3)));
    }

    @Test
    void anOutageClearsTheBackoff() {
        pass(2_000, 1);
        giveBack();
        giveBack();
        giveBack();
        network.advance(2_500);
        due(led);
        pass(2_000, 1);
        assertEquals(List.of(0), due(Set.of(0)));
    }

    @Test
    void limitsTransfersPerRound() {
        map = MembershipSamples.map(60);
        led = new TreeSet<>(IntStream.range(0, 60).boxed().toList());
        pass(2_000, 1);
        assertEquals(8, due(led).size());
    }

    @Test
    void aVoterInABetterZoneLeadsWhileThePreferredLeaderIsDown() {
        WorkerInfo self = MembershipSamples.worker(1);
        ClusterMap zoned = map.nextVersion()
                .worker(new WorkerInfo(1, self.identity(), "w1", 1, 0, self.state(), "", "far"))
                .policy(new ClusterPolicy(3, List.of("z")))
                .build();
        pass(2_000, zoned.version());

        assertEquals(
                List.of(new PreferredLeaderRestorer.Transfer(2, 0)),
                restorer.dueTransfers(1, own, zoned, Set.of(2), here.scheduler().nowMillis()));
    }
}
