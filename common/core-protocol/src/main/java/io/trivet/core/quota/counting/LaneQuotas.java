package io.trivet.core.quota.counting;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Bytes;
import io.trivet.core.quota.PartitionUse;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.Quota;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Keeps a {@link PrefixCounter} for each quota in each partition that a lane leads. One of them counts at a time. */
public final class LaneQuotas {
    /** After a count, the lane rests so many times as long before it repeats one. A first count does not wait. */
    private static final int REST_FACTOR = 50;

    private final Scheduler scheduler;
    private Map<Place, PrefixCounter> counters = new LinkedHashMap<>();
    private ReplicaStorage storage;
    private long restUntil = Long.MIN_VALUE;

    private record Place(Bytes prefix, int partition) {}

    public LaneQuotas(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Returns the use by prefix and partition. The nodes ask every second, so the lane needs no timer for this. */
    public Map<Bytes, Map<Integer, PartitionUse>> report(LaneReplicas lane) {
        storage = lane.storage();
        updateCounters(lane);
        countNext();
        Map<Bytes, Map<Integer, PartitionUse>> report = new TreeMap<>();
        counters.forEach((place, counter) ->
                report.computeIfAbsent(place.prefix, first -> new TreeMap<>()).put(place.partition, counter.report()));
        return report;
    }

    private void updateCounters(LaneReplicas lane) {
        Map<Place, PrefixCounter> before = counters;
        counters = new LinkedHashMap<>();
        List<Quota> quotas = lane.map().map(ClusterMap::quotas).orElse(List.of());
        for (int partition : lane.leaderBallots().keySet()) {
            Optional<Leader> leader = lane.activeLeader(partition);
            if (leader.isPresent() && partition != ClusterMap.MAP_PARTITION) {
                for (Quota quota : quotas) {
                    Place place = new Place(quota.prefix(), partition);
                    boolean stays =
                            before.containsKey(place) && before.get(place).observes(leader.get());
                    counters.put(place, stays ? before.remove(place) : new PrefixCounter(leader.get(), place.prefix));
                }
            }
        }
        before.values().forEach(PrefixCounter::close);
    }

    /** A failed count is repeated with the next report. */
    private void countNext() {
        long start = scheduler.nowMillis();
        if (counters.values().stream().anyMatch(PrefixCounter::isCounting)) {
            return;
        }
        counters.values().stream()
                .filter(counter -> (start >= restUntil || !counter.isCounted()) && counter.needsCount())
                .min(Comparator.comparingLong(PrefixCounter::turn))
                .ifPresent(counter -> counter.count(storage).onComplete(done -> onCounted(counter, done.succeeded())));
    }

    private void onCounted(PrefixCounter counter, boolean succeeded) {
        long restMillis = REST_FACTOR * Math.max(1, counter.queryMillis());
        restUntil = scheduler.nowMillis() + restMillis;
        // All counters get an equal share of the time, so a large prefix does not delay the small ones.
        counter.setTurn(scheduler.nowMillis() + restMillis * counters.size());
        if (succeeded) {
            countNext();
            scheduler.schedule(restMillis, this::countNext);
        }
    }
}
