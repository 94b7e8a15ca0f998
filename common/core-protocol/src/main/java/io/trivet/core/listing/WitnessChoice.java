package io.trivet.core.listing;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.listing.ListRoutes.Lane;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

/** Chooses the replicas that check the leaders of a list. */
final class WitnessChoice {
    private static final long AVOID_MILLIS = 1_000;

    private final ListingTransport transport;
    private final Scheduler scheduler;

    /** Until when each worker that has failed or was late comes last. */
    private final Map<Integer, Long> avoidedUntil = new HashMap<>();

    WitnessChoice(ListingTransport transport, Scheduler scheduler) {
        this.transport = transport;
        this.scheduler = scheduler;
    }

    ListingTransport transport() {
        return transport;
    }

    Scheduler scheduler() {
        return scheduler;
    }

    Lane laneOf(int worker, int partition) {
        return new Lane(worker, transport.laneOf(worker, partition));
    }

    void avoid(int worker) {
        avoidedUntil.put(worker, scheduler.nowMillis() + AVOID_MILLIS);
    }

    /**
     * Returns the partitions that each lane must witness, so that each has a quorum and a second voter.
     *
     * @param leaders the partitions of each leading lane
     * @param asked these lanes get a request anyway
     */
    Map<Lane, List<Integer>> choose(
            Map<Lane, List<Integer>> leaders, IntFunction<PartitionConfig> configs, Set<Lane> asked) {
        Map<Lane, List<Integer>> witnessed = new LinkedHashMap<>();
        Comparator<Lane> healthiestFirst = Comparator.comparing(Lane::worker, healthiestFirst())
                .thenComparing(lane -> !asked.contains(lane))
                .thenComparingLong(lane -> transport.health().roundTrips().millisTo(lane.worker()));
        leaders.forEach((leader, partitions) -> {
            // Among equally good replicas, the one that follows the leader by number spreads the work evenly.
            Comparator<Lane> bestFirst = healthiestFirst.thenComparing(lane -> lane.worker() < leader.worker());
            for (int partition : partitions) {
                for (Lane lane : choose(partition, configs.apply(partition), leader.worker(), bestFirst)) {
                    witnessed.computeIfAbsent(lane, first -> new ArrayList<>()).add(partition);
                }
            }
        });
        return witnessed;
    }

    private List<Lane> choose(int partition, PartitionConfig config, int leader, Comparator<Lane> bestFirst) {
        List<Lane> others = config.replicas().without(leader).stream()
                .mapToObj(worker -> laneOf(worker, partition))
                .sorted(bestFirst)
                .toList();
        WorkerSet otherVoters = config.voters().without(leader);
        WorkerSet chosen = WorkerSet.of(leader);
        int count = 0;
        while (!Quorum.of(config).isReachedBy(chosen) || !otherVoters.isEmpty() && !otherVoters.intersects(chosen)) {
            chosen = chosen.with(others.get(count++).worker());
        }
        return others.subList(0, count);
    }

    /** A replica that is catching up is a poor witness, because the leader must read each key that differs. */
    private Comparator<Integer> healthiestFirst() {
        WorkerHealth health = transport.health();
        long now = scheduler.nowMillis();
        Map<Integer, Boolean> isBehind = new HashMap<>();
        return Comparator.comparing((Integer worker) -> !health.hasDatabase(worker))
                .thenComparingLong(worker -> Math.max(now, avoidedUntil.getOrDefault(worker, now)))
                .thenComparing(worker -> isBehind.computeIfAbsent(worker, health::isCatchingUp));
    }
}
