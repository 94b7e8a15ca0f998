package io.trivet.controller;

import io.trivet.core.topology.BootstrapCheck;
import io.trivet.core.topology.BootstrapCheck.Verdict;
import io.trivet.core.topology.ClusterMap;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when there may be a first map, and makes it. */
final class ClusterBootstrap {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);

    private final Settings settings;
    private final WorkerDiscovery discovery;
    private final LongSupplier clock;
    private final Supplier<UUID> clusterIds;
    private Optional<Long> votersUpSince = Optional.empty();
    private String waitsFor = "";

    ClusterBootstrap(Settings settings, WorkerDiscovery discovery, LongSupplier clock, Supplier<UUID> clusterIds) {
        this.settings = settings;
        this.discovery = discovery;
        this.clock = clock;
        this.clusterIds = clusterIds;
    }

    /** A first map, if this is the time for one. */
    Optional<ClusterMap> propose() {
        List<NodeInfo> workers = discovery.workers();
        Verdict verdict = BootstrapCheck.decide(settings.mapVoters(), WorkerDiscovery.byName(workers));
        if (verdict instanceof Verdict.Bootstrap found) {
            return proposeWith(workers, found.mapVoters());
        }
        votersUpSince = Optional.empty();
        if (verdict instanceof Verdict.Wait wait) {
            waitsFor(wait.reason());
        } else if (verdict instanceof Verdict.Join join) {
            waitsFor("Waiting for the map of cluster " + join.cluster() + ", which some worker belongs to.");
        }
        return Optional.empty();
    }

    /** Why there is no map yet: a sentence for the operator. */
    String waitsFor() {
        return waitsFor;
    }

    private void waitsFor(String why) {
        if (!why.equals(waitsFor)) {
            waitsFor = why;
            LOG.info(why);
        }
    }

    private Optional<ClusterMap> proposeWith(List<NodeInfo> workers, List<BootstrapCheck.DiscoveredWorker> electors) {
        long since = votersUpSince.orElseGet(clock::getAsLong);
        votersUpSince = Optional.of(since);
        if (workers.size() < settings.workers() && clock.getAsLong() - since < settings.timeoutMillis()) {
            waitsFor("Waiting for " + (settings.workers() - workers.size())
                    + " more workers, as BOOTSTRAP_WORKERS says.");
            return Optional.empty();
        }
        Map<UUID, WorkerDiscovery.DiscoveredWorker> all = workers.stream()
                .map(WorkerDiscovery::describe)
                .collect(Collectors.toMap(
                        WorkerDiscovery.DiscoveredWorker::identity, newcomer -> newcomer, (a, b) -> a));
        List<WorkerDiscovery.DiscoveredWorker> voters = new ArrayList<>();
        electors.forEach(elector -> voters.add(all.remove(elector.identity())));
        List<WorkerDiscovery.DiscoveredWorker> others = all.values().stream()
                .sorted(Comparator.comparing(WorkerDiscovery.DiscoveredWorker::name))
                .toList();
        return Optional.of(FirstMap.of(clusterIds.get(), settings, voters, others));
    }

    /**
     * What is settled when a cluster is founded, and for good but for the number of replicas.
     *
     * @param mapVoters names of the workers that keep the map; each has to answer before a cluster is founded
     * @param workers how many workers are waited for, so that the first placement covers them all
     * @param timeoutMillis milliseconds after which it is founded with fewer, once all electors are there
     */
    public record Settings(int partitions, int replicas, List<String> mapVoters, int workers, long timeoutMillis) {}
}
