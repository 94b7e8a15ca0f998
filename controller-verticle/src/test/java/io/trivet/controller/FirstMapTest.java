package io.trivet.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.MembershipSamples;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FirstMapTest {
    private static List<WorkerDiscovery.DiscoveredWorker> newcomers(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(each -> new WorkerDiscovery.DiscoveredWorker(
                        "w" + each, MembershipSamples.identity(each), each, 10 * each, "http://w" + each, "z" + each))
                .toList();
    }

    private static ClusterMap map(int partitions, int replicas, int electors, int others) {
        ClusterBootstrap.Settings founding = new ClusterBootstrap.Settings(partitions, replicas, List.of(), 0, 0);
        return FirstMap.of(
                MembershipSamples.CLUSTER,
                founding,
                newcomers(1, electors),
                newcomers(electors + 1, electors + others));
    }

    @Test
    void electorsComeFirstAndKeepTheMap() {
        ClusterMap map = map(16, 3, 3, 2);
        assertEquals(PartitionConfig.of(0, WorkerSet.of(0, 1, 2)), map.mapVoters());
        assertEquals(
                List.of("w1", "w2", "w3", "w4", "w5"),
                map.workers().stream().map(WorkerInfo::name).toList());
        assertEquals(1, map.version());
        assertEquals(MembershipSamples.CLUSTER, map.clusterId());
    }

    @Test
    void whatWasHeardOfAWorkerIsWrittenDown() {
        WorkerInfo second = map(16, 3, 3, 0).workers().get(1);
        assertEquals(
                new WorkerInfo(
                        1, MembershipSamples.identity(2), "w2", 2, 20, WorkerInfo.State.ACTIVE, "http://w2", "z2"),
                second);
    }

    @Test
    void partitionsAreSpreadOverAllWorkersAndPrimariesToo() {
        ClusterMap map = map(128, 3, 3, 2);
        Set<Integer> primaries = new HashSet<>();
        map.partitions().forEach(assignment -> {
            assertEquals(3, assignment.config().voters().size());
            assertTrue(assignment.config().isReplica(assignment.preferredLeader()));
            primaries.add(assignment.preferredLeader());
        });
        assertEquals(128, map.partitions().size());
        assertEquals(Set.of(0, 1, 2, 3, 4), primaries);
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
