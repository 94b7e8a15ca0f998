package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.PartitionConfig;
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
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Asks whether worker 1 may be emptied. Workers 0, 1 and 2 hold all partitions and the cluster map. */
final class RefillQuorumCheckTest {
    private static final PartitionConfig WITHOUT_WORKER_2 = PartitionConfig.of(1, WorkerSet.of(0, 1));

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode here = network.addNode("here", 0);
    private final InMemoryNode leader = network.addNode("leader", 0);
    private final ClusterMap map = MembershipSamples.map(6);

    private void serve(long mapVersion, int... workers) {
        for (int worker : workers) {
            InMemoryNode node = network.addNode("w" + worker, 0);
            here.nodeList().onHeartbeat(MembershipSamples.worker(node, worker, 1, mapVersion, Map.of()));
        }
    }

    private Optional<String> objection(ClusterMap newest) {
        return check(newest).objection();
    }

    private RefillQuorumCheck check(ClusterMap newest) {
        return new RefillQuorumCheck(
                worker -> worker.number() == 1,
                Optional.of(map.clusterId().toString()),
                Optional.of(newest),
                here.nodeList().liveNodes());
    }

    private void assertObjects(String text, ClusterMap newest) {
        String objection = objection(newest).orElse("no objection");
        assertTrue(objection.contains(text), objection);
    }

    @Test
    void needsAQuorumOfTheOtherWorkers() {
        assertObjects("the cluster does not answer", map);
        serve(map.version(), 0);
        assertObjects("no quorum without w1, w2", map);
        serve(map.version(), 2);
        assertEquals(Optional.empty(), objection(map));
    }

    @Test
    void considersEveryPartitionAndTheClusterMap() {
        serve(map.version(), 0, 2);
        assertObjects("no quorum without w1,", map.withPartition(5, WITHOUT_WORKER_2, 0));
        assertObjects("no quorum without w1,", map.withMapVoters(WITHOUT_WORKER_2));
    }

    @Test
    void doesNotTrustTheQuorumOfAnotherCluster() {
        serve(map.version(), 0, 2);
        assertObjects("belongs to cluster " + map.clusterId(), MembershipSamples.map(new UUID(7, 7), 6));
    }

    @Test
    void doesNotTrustAnOldMap() {
        serve(map.version() + 1, 0, 2);
        assertObjects("the cluster does not answer", map);
    }

    @Test
    void objectsWhileTheWorkerServesElsewhere() {
        serve(map.version(), 0, 1, 2);
        assertObjects("still serving", map);
    }

    /** Worker 0 leads this many partitions. */
    private void lead(int led, int verified, Impairments impairments, WorkerSet behind) {
        Map<Integer, Ballot> ballots =
                IntStream.range(0, led).boxed().collect(Collectors.toMap(each -> each, each -> Ballot.of(0, 1, 0)));
        Heartbeat plain = MembershipSamples.worker(leader, 0, 1, map.version(), Map.of());
        here.nodeList()
                .onHeartbeat(new Heartbeat(
                        plain.node(),
                        plain.cluster(),
                        plain.lineage(),
                        plain.mapVersion(),
                        new Heartbeat.PartitionReport(
                                ballots, Map.of(), verified, 0, impairments, WorkerSet.empty(), behind),
                        plain.store(),
                        0,
                        0));
    }

    private void assertOnlyAnOperatorMayRefill(String text, ClusterMap newest) {
        assertEquals(Optional.empty(), objection(newest));
        String objection = check(newest).objectionToAutomaticRefill().orElse("no objection");
        assertTrue(objection.contains(text), objection);
    }

    @Test
    void anAutomaticRefillWaitsUntilTheOthersHaveCaughtUp() {
        serve(map.version(), 2);
        lead(5, 5, Impairments.NONE, WorkerSet.empty());
        assertOnlyAnOperatorMayRefill("partition 5", map);
        lead(6, 5, Impairments.NONE, WorkerSet.empty());
        assertOnlyAnOperatorMayRefill("partition 0", map);
        lead(6, 6, Impairments.NONE, WorkerSet.of(2));
        assertOnlyAnOperatorMayRefill("catching up", map);
        lead(6, 6, Impairments.NONE, WorkerSet.of(1));
        assertEquals(Optional.empty(), check(map).objectionToAutomaticRefill());
    }

    @Test
    void anAutomaticRefillNeedsUndamagedWorkersWithSpace() {
        serve(map.version(), 2);
        for (Impairments weak : List.of(
                new Impairments(false, false, Set.of(), DiskLevel.EXHAUSTED, DamageReport.NONE),
                new Impairments(false, false, Set.of(3), DiskLevel.OK, DamageReport.NONE),
                new Impairments(false, false, Set.of(), DiskLevel.OK, new DamageReport(0, 0, 1, false)))) {
            lead(6, 6, weak, WorkerSet.empty());
            assertOnlyAnOperatorMayRefill("damaged or out of space", map);
        }
    }

    @Test
    void aManualRefillRespectsDamageOnTheOtherWorkers() {
        serve(map.version(), 2);
        lead(6, 6, Impairments.NONE, WorkerSet.empty());
        assertEquals(Optional.empty(), check(map).objectionForDamage());
        DamageReport lasting = new DamageReport(1, 1, 0, false);
        lead(6, 6, new Impairments(false, false, Set.of(), DiskLevel.OK, lasting), WorkerSet.empty());
        assertTrue(check(map).objectionForDamage().orElseThrow().contains("damage on w0,"));
    }

    @Test
    void anAutomaticRefillNeedsAllReplicasButOnlyOfItsOwnPartitions() {
        ClusterMap larger = map.withWorker(MembershipSamples.worker(3)).withWorker(MembershipSamples.worker(4));
        ClusterMap shared = larger.withPartition(5, PartitionConfig.of(1, WorkerSet.of(0, 1, 2, 3, 4)), 0);
        ClusterMap apart = larger.withPartition(5, PartitionConfig.of(1, WorkerSet.of(0, 2, 4)), 0);
        serve(map.version(), 2, 3);
        lead(6, 6, Impairments.NONE, WorkerSet.empty());
        assertOnlyAnOperatorMayRefill("partition 5", shared);
        assertEquals(Optional.empty(), check(apart).objectionToAutomaticRefill());
    }

    @Test
    void anAutomaticRefillDoesNotUndoADrain() {
        serve(map.version(), 2);
        lead(6, 6, Impairments.NONE, WorkerSet.empty());
        WorkerInfo drained = MembershipSamples.worker(1).withState(WorkerInfo.State.DRAINING);
        assertOnlyAnOperatorMayRefill("drained", map.withWorker(drained));
    }
}
