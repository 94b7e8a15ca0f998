package io.trivet.controller;

import io.trivet.core.planning.Placement;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.PartitionPlacement;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** The map that founds a cluster: who is there gets a number, the electors first, and the partitions are placed. */
final class FirstMap {
    private FirstMap() {}

    /**
     * @param electors who keeps the map itself, in the order of the settings
     * @param others the rest of the workers that were heard
     */
    static ClusterMap of(
            UUID cluster,
            ClusterBootstrap.Settings founding,
            List<WorkerDiscovery.DiscoveredWorker> electors,
            List<WorkerDiscovery.DiscoveredWorker> others) {
        List<WorkerDiscovery.DiscoveredWorker> all = new ArrayList<>(electors);
        all.addAll(others);
        List<WorkerInfo> workers = IntStream.range(0, all.size())
                .mapToObj(number -> worker(number, all.get(number)))
                .toList();
        List<Placement.Candidate> candidates = workers.stream()
                .map(worker -> new Placement.Candidate(worker.number(), worker.zone()))
                .toList();
        List<ClusterMap.Assignment> partitions =
                Placement.initial(founding.partitions(), candidates, founding.replicas()).stream()
                        .map(FirstMap::assignment)
                        .toList();
        return ClusterMap.initial(cluster, founding.replicas(), workers, partitions, electors(electors.size()));
    }

    static PartitionConfig electors(int count) {
        return PartitionConfig.of(0, WorkerSet.of(IntStream.range(0, count).toArray()));
    }

    static WorkerInfo worker(int number, WorkerDiscovery.DiscoveredWorker newcomer) {
        return new WorkerInfo(
                number,
                newcomer.identity(),
                newcomer.name(),
                newcomer.incarnation(),
                newcomer.beat(),
                WorkerInfo.State.ACTIVE,
                newcomer.address(),
                newcomer.zone());
    }

    private static ClusterMap.Assignment assignment(PartitionPlacement replicas) {
        return new ClusterMap.Assignment(PartitionConfig.of(0, replicas.workers()), replicas.preferredLeader());
    }
}
