package io.trivet.simulation.node;

import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.simulation.run.SeededRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Loses, reverts and alters rows on all workers, including watermarks and the cluster map. It stays within the promise:
 * it damages a row only while all replicas have the key's latest write. It also waits until no read can still hold an
 * earlier damaged row of that key, and until no list is running that began before all replicas had that write.
 */
final class SimDisks {

    private static final int MAX_INTERVAL_MILLIS = 120;

    private record Place(int worker, int partition, Bytes key) {}

    private final NodeCluster cluster;

    /** An old page can bring back any row that its replica has stored, even an orphan. */
    private final Map<Place, List<Row>> earlierRows = new LinkedHashMap<>();

    private final Set<Place> damaged = new HashSet<>();
    private final Map<Place, Long> repairedAt = new HashMap<>();
    private final Map<Bytes, Long> lastStoredAt = new HashMap<>();

    SimDisks(NodeCluster cluster) {
        this.cluster = cluster;
    }

    void onCommit(int worker, ReplicaStorage.Write write, ReplicaStorage.CommitResult result) {
        if (write.clearRows()) {
            earlierRows.keySet().removeIf(place -> place.worker == worker && place.partition == write.partition());
            noteRepairs(worker, write, (key, lost) -> true);
        }
        for (int i = 0; i < write.rows().size(); i++) {
            Row.Entry entry = write.rows().get(i);
            if (result.rows().get(i) == ReplicaStorage.RowStatus.STORED) {
                Place place = new Place(worker, write.partition(), entry.key());
                earlierRows.computeIfAbsent(place, first -> new ArrayList<>()).add(entry.row());
                lastStoredAt.put(entry.key(), cluster.time().now());
                if (damaged.remove(place)) {
                    repairedAt.put(place, cluster.time().now());
                }
                noteRepairs(
                        worker,
                        write,
                        (key, lost) -> key.equals(entry.key())
                                && !lost.isAbove(entry.row().stamp()));
            }
        }
    }

    private void noteRepairs(int worker, ReplicaStorage.Write write, BiPredicate<Bytes, RowStamp> isRepaired) {
        cluster.invariants().damage().onStored(worker, write.partition(), isRepaired);
    }

    /** When the cluster is healed, bad pages become writable again. That stands for the operator's refill. */
    void damageUntilHealed(SeededRandom random) {
        if (cluster.isHealed()) {
            cluster.workers()
                    .forEach(worker -> worker.database().orElseThrow().rows().replaceBadPages());
            return;
        }
        int maxMillis = MAX_INTERVAL_MILLIS * cluster.profile().times().stretch();
        cluster.time().schedule(1 + random.below(maxMillis), () -> damageUntilHealed(random));
        if (!earlierRows.isEmpty()) {
            Place place = random.pick(List.copyOf(earlierRows.keySet()));
            List<PartitionConfig> configs = place.partition == ClusterMap.MAP_PARTITION
                    ? List.of(cluster.map().mapVoters())
                    : cluster.invariants().liveConfigs(place.partition);
            if (!configs.isEmpty()
                    && configs.stream().allMatch(config -> isOnAllReplicas(place, config))
                    && !cluster.lists().hasRunSince(lastStoredAt.get(place.key))
                    && !wasJustRepairedElsewhere(place)) {
                damage(place, random);
            }
        }
    }

    /** A slow read could otherwise meet the first damage before its repair, and the second damage afterwards. */
    private boolean wasJustRepairedElsewhere(Place place) {
        long readMillis = cluster.profile().settings().times().quorumTimeoutMillis();
        repairedAt.values().removeIf(time -> time < cluster.time().now() - readMillis);
        return repairedAt.keySet().stream()
                .anyMatch(other -> other.worker != place.worker
                        && other.partition == place.partition
                        && other.key.equals(place.key));
    }

    /** A joining replica gets the rows of earlier epochs from its sync. */
    private boolean isOnAllReplicas(Place place, PartitionConfig config) {
        if (!config.isReplica(place.worker) || !config.replicas().stream().allMatch(this::hasOwnDatabase)) {
            return false;
        }
        Optional<Row> row = rowsOf(place.worker).row(place.partition, place.key);
        boolean awaitsSync =
                row.filter(old -> old.stamp().ballot().epoch() < config.epoch()).isPresent();
        return config.voters().size() >= 3
                && config.replicas().stream().allMatch(replica -> {
                    Optional<Row> stored = rowsOf(replica).row(place.partition, place.key);
                    return !rowsOf(replica).isUnreadable(place.partition, place.key)
                            && (stored.equals(row)
                                    || awaitsSync
                                            && config.isJoining(replica)
                                            && earlierRows.get(new Place(replica, place.partition, place.key)) == null);
                });
    }

    private boolean hasOwnDatabase(int worker) {
        return cluster.worker(worker).filter(node -> !node.isRestored()).isPresent();
    }

    private void damage(Place place, SeededRandom random) {
        InMemoryRows rows = rowsOf(place.worker);
        Optional<Row> good = rows.row(place.partition, place.key);
        List<Row> earlier = earlierRows.get(place);
        if (good.isPresent() && random.oneIn(3)) {
            boolean isOnBadPage = random.oneIn(5);
            rows.alter(place.partition, place.key, isOnBadPage);
            cluster.trace().add(() -> "damage: " + place + (isOnBadPage ? " is on a bad page" : " is altered"));
        } else {
            Optional<Row> left = Optional.of(random.pick(earlier))
                    .filter(old -> good.isEmpty() || good.get().stamp().isAbove(old.stamp()) && random.oneIn(2));
            rows.damage(place.partition, place.key, left);
            cluster.trace().add(() -> "damage: " + place + " has " + left + " instead of " + good);
        }
        RowStamp latest = earlier.stream().map(Row::stamp).reduce(RowStamp.NONE, RowStamp::max);
        cluster.invariants().damage().add(place.worker, place.partition, place.key, latest);
        damaged.add(place);
        cluster.counters().damagedRows++;
    }

    private InMemoryRows rowsOf(int worker) {
        return cluster.worker(worker).orElseThrow().database().orElseThrow().rows();
    }
}
