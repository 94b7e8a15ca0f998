package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Tracks which replicas of a {@link ClusterYear} are complete.
 *
 * <p>All partitions are written constantly, so a returning or joining replica is incomplete until it has caught up. A
 * majority of the voters together has every row, even if no single voter does.
 */
final class ClusterYearReplicas {

    private static final long RETRY = 10 * ClusterYear.SECOND;

    private final ClusterYear year;
    private final Random random;
    private final ClusterYearStatistics counts;
    private final WorkerSet[] full;
    private final Map<Integer, Integer> synced = new TreeMap<>();
    /** The leader that reported each partition as synced. If it fails, its successor must check again. */
    private final Map<Integer, Integer> leaders = new TreeMap<>();

    ClusterYearReplicas(ClusterYear year, Random random, ClusterYearStatistics counts) {
        this.year = year;
        this.random = random;
        this.counts = counts;
        this.full = new WorkerSet[year.map().partitions().size()];
        Arrays.setAll(full, partition -> year.map().config(partition).voters());
    }

    Map<Integer, Integer> synced() {
        return synced;
    }

    int live(int partition) {
        return full[partition].size();
    }

    void died(int worker) {
        for (int partition = 0; partition < full.length; partition++) {
            if (full[partition].contains(worker)) {
                full[partition] = full[partition].without(worker);
                counts.left(live(partition));
            }
        }
        for (int partition : leaders.keySet().stream().mapToInt(each -> each).toArray()) {
            if (leaders.get(partition) == worker) {
                leaders.remove(partition);
                int epoch = synced.remove(partition);
                year.in(RETRY, () -> finish(partition, epoch));
            }
        }
    }

    void cameBack(int worker, long absent) {
        long copyMillis = 2 * ClusterYear.SECOND + absent / 20 + random.nextInt(10_000);
        year.in(copyMillis, () -> catchUp(worker, year.now() - copyMillis));
    }

    private void catchUp(int worker, long since) {
        boolean missing = false;
        for (int partition = 0; partition < full.length && year.isAlive(worker); partition++) {
            PartitionConfig config = year.map().config(partition);
            if (config.isReplica(worker) && !config.isJoining(worker) && !full[partition].contains(worker)) {
                if (hasQuorum(config)) {
                    full[partition] = full[partition].with(worker);
                } else {
                    missing = true;
                }
            }
        }
        if (missing) {
            year.in(RETRY, () -> catchUp(worker, since));
        }
    }

    void onNewMap(ClusterMap older, ClusterMap newer) {
        for (int partition = ClusterMap.MAP_PARTITION; partition < full.length; partition++) {
            PartitionConfig from = older.config(partition);
            PartitionConfig to = newer.config(partition);
            if (!from.equals(to)) {
                count(from, to);
                if (partition >= 0) {
                    drop(partition, from, to);
                }
                synced.remove(partition);
                leaders.remove(partition);
                fill(partition, to);
            }
        }
    }

    /** The central check: the planner must never drop a replica that a partition depends on. */
    private void drop(int partition, PartitionConfig from, PartitionConfig to) {
        int before = live(partition);
        full[partition] = full[partition].minus(from.replicas().minus(to.replicas()));
        if (to.isJoint()) {
            full[partition] = full[partition].minus(to.joiningReplicas());
        }
        boolean enough = live(partition) >= Math.min(2, before);
        boolean unnoticed = to.replicas().stream().anyMatch(this::diedUnnoticed);
        assertTrue(
                enough || unnoticed,
                () -> "partition " + partition + " had " + before + " complete replicas, and " + from + " became " + to
                        + ", which leaves " + full[partition] + "; " + year.health());
        counts.unnoticed += enough ? 0 : 1;
    }

    private boolean diedUnnoticed(int worker) {
        return !year.isAlive(worker) && year.health().up().contains(worker);
    }

    private void fill(int partition, PartitionConfig config) {
        if (config.isJoint()) {
            long begun = year.now();
            int epoch = config.epoch();
            year.in(copyMillis(partition), () -> filled(partition, epoch, begun));
        }
    }

    /** Partitions differ in size. Copies end on whole minutes, which saves many planner runs. */
    private long copyMillis(int partition) {
        long end = year.now() + ClusterYear.MINUTE + partition * 37L % 600 * ClusterYear.SECOND;
        return end / ClusterYear.MINUTE * ClusterYear.MINUTE + ClusterYear.MINUTE - year.now();
    }

    private void filled(int partition, int epoch, long begun) {
        PartitionConfig config = year.map().config(partition);
        if (config.epoch() != epoch) {
            return;
        }
        boolean available = config.joiningReplicas().stream().allMatch(year::isAlive) && hasQuorum(config);
        boolean throughout = config.joiningReplicas().stream().noneMatch(joining -> restarted(joining, begun));
        if (!available || !throughout) {
            long again = available ? year.now() : begun;
            year.in(available ? copyMillis(partition) : RETRY, () -> filled(partition, epoch, again));
            return;
        }
        if (partition >= 0) {
            full[partition] = full[partition].union(config.joiningReplicas());
        }
        finish(partition, epoch);
    }

    private boolean restarted(int joining, long begun) {
        return year.lastRestartAt(joining) > begun;
    }

    /** The leader reports a partition as synced once a majority of the next voters is complete. */
    private void finish(int partition, int epoch) {
        PartitionConfig config = year.map().config(partition);
        if (config.epoch() != epoch || synced.containsKey(partition)) {
            return;
        }
        WorkerSet voters = config.voters();
        WorkerSet having = partition >= 0 ? full[partition] : living(config.replicas());
        WorkerSet next = config.nextVoters().minus(config.nextVoters().minus(having));
        if (hasQuorum(config)
                && having.containsAll(config.joiningReplicas())
                && next.size() > config.nextVoters().size() / 2) {
            synced.put(partition, epoch);
            leaders.put(partition, living(voters).get(0));
            year.planIn(0);
        } else if (having.containsAll(config.joiningReplicas())) {
            year.in(RETRY, () -> finish(partition, epoch));
        } else {
            year.in(RETRY, () -> filled(partition, epoch, year.now()));
        }
    }

    private boolean hasQuorum(PartitionConfig config) {
        return isMajority(config.voters()) && (!config.isJoint() || isMajority(config.nextVoters()));
    }

    private boolean isMajority(WorkerSet voters) {
        return living(voters).size() > voters.size() / 2;
    }

    private WorkerSet living(WorkerSet workers) {
        return WorkerSet.of(workers.stream().filter(year::isAlive).toArray());
    }

    private void count(PartitionConfig from, PartitionConfig to) {
        if (to.isJoint()) {
            counts.begun += from.isJoint() ? 0 : 1;
            counts.redirected += from.isJoint() ? 1 : 0;
        } else {
            boolean completed = to.voters().equals(from.nextVoters());
            counts.completed += completed ? 1 : 0;
            counts.aborted += completed ? 0 : 1;
        }
    }
}
