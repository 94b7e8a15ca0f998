package io.trivet.controller.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.controller.role.WorkerDiscovery.WorkerReport;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.MembershipSamples;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ClusterBootstrapTest {
    private final DiscoveryFixture fixture = new DiscoveryFixture();

    private ClusterBootstrap bootstrap(int workers) {
        ClusterBootstrap.Settings settings =
                new ClusterBootstrap.Settings(8, 3, List.of("w2", "w1", "w3"), workers, 30_000);
        return new ClusterBootstrap(
                settings, fixture.discovery, fixture.localNode.scheduler()::nowMillis, () -> MembershipSamples.CLUSTER);
    }

    private static List<String> names(Optional<ClusterMap> map) {
        return map.orElseThrow().workers().stream().map(WorkerInfo::name).toList();
    }

    private void assertWaits(ClusterBootstrap bootstrap, String sentence) {
        assertEquals(Optional.empty(), bootstrap.propose());
        assertTrue(bootstrap.waitReason().contains(sentence), bootstrap.waitReason());
    }

    @Test
    void waitsForAMissingMapVoterAndNamesIt() {
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat(4);
        assertWaits(bootstrap(0), "Waiting for map voter w3");
    }

    @Test
    void ordersMapVotersAsConfiguredAndOtherWorkersByName() {
        fixture.sendHeartbeat(5);
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat(3);
        fixture.sendHeartbeat(4);
        Optional<ClusterMap> map = bootstrap(5).propose();
        assertEquals(List.of("w2", "w1", "w3", "w4", "w5"), names(map));
        assertEquals(MembershipSamples.CLUSTER, map.orElseThrow().clusterId());
    }

    @Test
    void waitsForTheConfiguredNumberOfWorkers() {
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat(3);
        ClusterBootstrap bootstrap = bootstrap(4);
        assertWaits(bootstrap, "Waiting for 1 more workers");
        fixture.network.advance(1_500);
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat(3);
        assertWaits(bootstrap, "Waiting for 1 more workers");
    }

    @Test
    void theTimeoutRestartsAfterAMapVoterWasDown() {
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat(3);
        ClusterBootstrap bootstrap = bootstrap(4);
        assertWaits(bootstrap, "more workers");
        fixture.network.advance(29_000);
        assertWaits(bootstrap, "Waiting for map voter w2");
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat(3);
        assertWaits(bootstrap, "more workers");
        fixture.network.advance(30_000);
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat(3);
        assertEquals(3, names(bootstrap.propose()).size());
    }

    @Test
    void doesNotBootstrapIfAWorkerBelongsToACluster() {
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat(3);
        fixture.sendHeartbeat("w9", 9, Optional.of(MembershipSamples.CLUSTER));
        assertWaits(bootstrap(0), "Waiting for the map of cluster " + MembershipSamples.CLUSTER);
    }

    @Test
    void rejectsTwoMapVotersWithOneDatabase() {
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat("w3", 2, Optional.empty());
        assertWaits(bootstrap(0), "uses the database of another map voter");
    }

    @Test
    void twoNodesWithOneDatabaseCountAsOneWorker() {
        fixture.sendHeartbeat(1);
        fixture.sendHeartbeat(2);
        fixture.sendHeartbeat(3);
        fixture.sendHeartbeat("w8", 3, Optional.empty());
        assertEquals(3, names(bootstrap(0).propose()).size());
    }

    private static List<WorkerReport> reports(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(each -> new WorkerReport(
                        "w" + each, MembershipSamples.identity(each), each, 10 * each, "http://w" + each, "z" + each))
                .toList();
    }

    private static ClusterMap map(int partitions, int replicas, int mapVoters, int others) {
        ClusterBootstrap.Settings settings = new ClusterBootstrap.Settings(partitions, replicas, List.of(), 0, 0);
        return ClusterBootstrap.firstMap(
                MembershipSamples.CLUSTER, settings, reports(1, mapVoters), reports(mapVoters + 1, mapVoters + others));
    }

    @Test
    void mapVotersGetTheLowestNumbers() {
        ClusterMap map = map(16, 3, 3, 2);
        assertEquals(PartitionConfig.of(0, WorkerSet.of(0, 1, 2)), map.mapVoters());
        assertEquals(
                List.of("w1", "w2", "w3", "w4", "w5"),
                map.workers().stream().map(WorkerInfo::name).toList());
        assertEquals(1, map.version());
        assertEquals(MembershipSamples.CLUSTER, map.clusterId());
    }

    @Test
    void recordsTheDetailsThatAWorkerReported() {
        WorkerInfo second = map(16, 3, 3, 0).workers().get(1);
        assertEquals(
                new WorkerInfo(
                        1, MembershipSamples.identity(2), "w2", 2, 20, WorkerInfo.State.ACTIVE, "http://w2", "z2"),
                second);
    }

    @Test
    void spreadsReplicasAndLeadersOverAllWorkers() {
        ClusterMap map = map(128, 3, 3, 2);
        Set<Integer> leaders = new HashSet<>();
        map.partitions().forEach(assignment -> {
            assertEquals(3, assignment.config().voters().size());
            assertTrue(assignment.config().isReplica(assignment.preferredLeader()));
            leaders.add(assignment.preferredLeader());
        });
        assertEquals(128, map.partitions().size());
        assertEquals(Set.of(0, 1, 2, 3, 4), leaders);
    }

    @Test
    void withFewerWorkersThanReplicasEachHasEverything() {
        ClusterMap map = map(8, 3, 1, 1);
        assertEquals(3, map.replicationFactor());
        map.partitions()
                .forEach(assignment ->
                        assertEquals(WorkerSet.of(0, 1), assignment.config().voters()));
    }
}
