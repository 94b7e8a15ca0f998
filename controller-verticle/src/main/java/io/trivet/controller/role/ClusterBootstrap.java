package io.trivet.controller.role;

import io.trivet.controller.role.WorkerDiscovery.WorkerReport;
import io.trivet.core.planning.Placement;
import io.trivet.core.topology.BootstrapSafetyCheck;
import io.trivet.core.topology.BootstrapSafetyCheck.Verdict;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.NodeInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the first cluster map once all map voters are up. */
public final class ClusterBootstrap {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);

    private final Settings settings;
    private final WorkerDiscovery discovery;
    private final LongSupplier clock;
    private final Supplier<UUID> clusterIds;
    private Optional<Long> votersUpSince = Optional.empty();
    private String waitReason = "";

    ClusterBootstrap(Settings settings, WorkerDiscovery discovery, LongSupplier clock, Supplier<UUID> clusterIds) {
        this.settings = settings;
        this.discovery = discovery;
        this.clock = clock;
        this.clusterIds = clusterIds;
    }

    /** Returns a first map, or nothing if the cluster cannot be bootstrapped now. */
    Optional<ClusterMap> propose() {
        List<NodeInfo> workers = discovery.workers();
        Verdict verdict = BootstrapSafetyCheck.decide(settings.mapVoters(), WorkerDiscovery.byName(workers));
        if (verdict instanceof Verdict.Bootstrap bootstrap) {
            return proposeWith(workers, bootstrap.mapVoters());
        }
        votersUpSince = Optional.empty();
        if (verdict instanceof Verdict.Wait wait) {
            logWaiting(wait.reason());
        } else if (verdict instanceof Verdict.Join join) {
            logWaiting("Waiting for the map of cluster " + join.cluster() + ", to which a worker already belongs.");
        }
        return Optional.empty();
    }

    /** Names the map voters that are not up. Any thread may call this. */
    Optional<String> missingVoters() {
        List<String> missing = new ArrayList<>(settings.mapVoters());
        discovery.workers().forEach(worker -> missing.remove(worker.name()));
        return missing.isEmpty() ? Optional.empty() : Optional.of("it is waiting for " + String.join(", ", missing));
    }

    /** Why there is no map yet, as a message for the operator. */
    String waitReason() {
        return waitReason;
    }

    private void logWaiting(String reason) {
        if (!reason.equals(waitReason)) {
            waitReason = reason;
            LOG.info(reason);
        }
    }

    private Optional<ClusterMap> proposeWith(
            List<NodeInfo> workers, List<BootstrapSafetyCheck.DiscoveredWorker> mapVoters) {
        long since = votersUpSince.orElseGet(clock::getAsLong);
        votersUpSince = Optional.of(since);
        if (workers.size() < settings.workers() && clock.getAsLong() - since < settings.timeoutMillis()) {
            logWaiting("Waiting for " + (settings.workers() - workers.size())
                    + " more workers, as set by BOOTSTRAP_WORKERS.");
            return Optional.empty();
        }
        Map<UUID, WorkerReport> all = workers.stream()
                .map(WorkerDiscovery::describe)
                .collect(Collectors.toMap(WorkerReport::identity, report -> report, (a, b) -> a));
        List<WorkerReport> voters = new ArrayList<>();
        mapVoters.forEach(voter -> voters.add(all.remove(voter.identity())));
        List<WorkerReport> others = all.values().stream()
                .sorted(Comparator.comparing(WorkerReport::name))
                .toList();
        return Optional.of(firstMap(clusterIds.get(), settings, voters, others));
    }

    /** Numbers the workers in the given order, starting with the map voters, and places all partitions on them. */
    static ClusterMap firstMap(
            UUID clusterId, Settings settings, List<WorkerReport> voters, List<WorkerReport> others) {
        List<WorkerInfo> workers = new ArrayList<>();
        voters.forEach(voter -> workers.add(voter.toWorkerInfo(workers.size())));
        others.forEach(other -> workers.add(other.toWorkerInfo(workers.size())));
        List<Placement.Candidate> candidates = workers.stream()
                .map(worker -> new Placement.Candidate(worker.number(), worker.zone()))
                .toList();
        List<ClusterMap.Assignment> partitions =
                Placement.initial(settings.partitions(), candidates, settings.replicas()).stream()
                        .map(placement -> new ClusterMap.Assignment(
                                PartitionConfig.of(0, placement.workers()), placement.preferredLeader()))
                        .toList();
        WorkerSet voterNumbers = WorkerSet.of(IntStream.range(0, voters.size()).toArray());
        return ClusterMap.initial(
                clusterId, settings.replicas(), workers, partitions, PartitionConfig.of(0, voterNumbers));
    }

    /**
     * The parameters of a new cluster.
     *
     * @param mapVoters the names of the workers that store the map; all of them must be up
     * @param workers the number of workers to wait for, so that the first placement uses all of them
     * @param timeoutMillis the longest wait for those workers once all map voters are up
     */
    public record Settings(int partitions, int replicas, List<String> mapVoters, int workers, long timeoutMillis) {}
}
