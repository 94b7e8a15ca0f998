package io.trivet.worker.role;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.NodeInfo;
import io.trivet.membership.NodeList;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Impairments;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which partitions this worker should return to their preferred leaders, after a failover or a map change.
 * It also gives away the partitions that its {@link Impairments} affect, and gives none to an impaired worker. Every
 * change of leader delays some requests, so only a few partitions move at a time.
 */
final class PreferredLeaderRestorer {
    /**
     * The preferred leader must have been healthy this long, and this worker must have led the partition as long. A
     * worker that has just failed may fail again, or may be frozen without having missed a heartbeat yet.
     */
    private static final long STABLE_MILLIS = 2_000;

    /**
     * The pause before another transfer, if the preferred leader did not keep the partition. It is short, because the
     * usual cause is one brief stall on a busy machine.
     */
    private static final long FIRST_BACKOFF_MILLIS = 4_000;

    private static final long MAX_BACKOFF_MILLIS = 3_600_000;

    /** A backoff is forgotten if no further transfer was needed this long after its end. */
    private static final long FORGET_AFTER_MILLIS = 60_000;

    private static final int MAX_TRANSFERS_PER_ROUND = 8;

    /**
     * A restarted worker gets its partitions back evenly over this time. Until Java has compiled its code, it is many
     * times slower than the others, and its full share of the load would stall the clients.
     */
    private static final long SLOW_START_MILLIS = 30_000;

    private final NodeList nodes;
    private final Map<Integer, Long> healthySince = new HashMap<>();
    private final Map<Integer, Start> starts = new HashMap<>();
    private final Map<Integer, Long> ledSince = new HashMap<>();
    private final Map<Integer, Attempt> lastAttempts = new HashMap<>();

    PreferredLeaderRestorer(NodeList nodes) {
        this.nodes = nodes;
    }

    record Transfer(int partition, int to) {}

    /**
     * @param led the partitions that this worker leads
     */
    List<Transfer> dueTransfers(int self, Impairments own, ClusterMap map, Set<Integer> led, long now) {
        updateHealth(map, now);
        ledSince.keySet().retainAll(led);
        led.forEach(partition -> ledSince.putIfAbsent(partition, now));
        List<Transfer> due = new ArrayList<>();
        for (int partition : new TreeSet<>(led)) {
            if (partition >= 0 && partition < map.partitions().size() && due.size() < MAX_TRANSFERS_PER_ROUND) {
                Optional<Integer> target = own.affect(partition)
                        ? substitute(self, map, partition, now)
                        : betterLeader(self, map, partition, now);
                target.filter(to -> isStable(ledSince.get(partition), now))
                        .ifPresent(to -> due.add(new Transfer(partition, to)));
            }
        }
        return due;
    }

    /** Tries another voter if the last one has not kept the partition. That voter may be impaired without saying so. */
    private Optional<Integer> substitute(int self, ClusterMap map, int partition, long now) {
        return map.leaderCandidates(partition)
                .filter(worker -> worker != self && isFit(worker, partition, now))
                .boxed()
                .min(Comparator.comparing((Integer worker) -> isBackingOff(worker, partition, now))
                        .thenComparing(nodes::isCatchingUp));
    }

    private boolean isFit(int worker, int partition, long now) {
        return isStablyHealthy(worker, now)
                && !nodes.isSlow(worker)
                && nodes.liveWorker(worker)
                        .filter(node -> !node.impairments().affect(partition))
                        .isPresent();
    }

    /** While the preferred leader is down, a voter in a better zone than this worker's should lead. */
    private Optional<Integer> betterLeader(int self, ClusterMap map, int partition, long now) {
        int preferred = map.assignment(partition).preferredLeader();
        if (preferred == self) {
            return Optional.empty();
        }
        return map.leaderCandidates(partition)
                .filter(worker -> worker == preferred || map.leaderRank(worker) < map.leaderRank(self))
                .filter(worker -> isFit(worker, partition, now) && !nodes.isCatchingUp(worker))
                .boxed()
                .findFirst()
                .filter(to -> !isWarmingUp(to, partition, map, now) && !isBackingOff(to, partition, now));
    }

    /** The partition's number decides its turn, so that all workers follow one schedule. */
    private boolean isWarmingUp(int worker, int partition, ClusterMap map, long now) {
        long turnMillis = SLOW_START_MILLIS * partition / map.partitions().size();
        Start start = starts.get(worker);
        return start != null && start.isRestart() && now - start.noticedAt() < STABLE_MILLIS + turnMillis;
    }

    /** The newest start of a worker. It is a restart only if this worker has seen an earlier one. */
    private record Start(long incarnation, long noticedAt, boolean isRestart) {}

    /** The last transfer of a partition. Its backoff applies only while the target stays healthy. */
    private record Attempt(int to, long at, long backoffMillis) {}

    /** A healthy worker may be unable to lead one partition, for example because it has conflicting rows. */
    private boolean isBackingOff(int worker, int partition, long now) {
        return lastAttempt(worker, partition)
                .filter(last -> now - last.at() < last.backoffMillis())
                .isPresent();
    }

    private Optional<Attempt> lastAttempt(int worker, int partition) {
        return Optional.ofNullable(lastAttempts.get(partition))
                .filter(last -> last.to() == worker && healthySince.getOrDefault(worker, Long.MAX_VALUE) <= last.at());
    }

    /** Doubles the backoff if the target lost the partition soon after the previous transfer. */
    void recordTransfer(Transfer transfer, long now) {
        long backoffMillis = lastAttempt(transfer.to(), transfer.partition())
                .filter(last -> now - last.at() < last.backoffMillis() + FORGET_AFTER_MILLIS)
                .map(last -> Math.min(MAX_BACKOFF_MILLIS, 2 * last.backoffMillis()))
                .orElse(FIRST_BACKOFF_MILLIS);
        lastAttempts.put(transfer.partition(), new Attempt(transfer.to(), now, backoffMillis));
    }

    private boolean isStablyHealthy(int worker, long now) {
        return Optional.ofNullable(healthySince.get(worker))
                .filter(since -> isStable(since, now))
                .isPresent();
    }

    private static boolean isStable(long since, long now) {
        return now - since >= STABLE_MILLIS;
    }

    private void updateHealth(ClusterMap map, long now) {
        map.workers().forEach(worker -> {
            Optional<NodeInfo> healthy = nodes.liveWorker(worker.number()).filter(node -> isHealthy(node, map));
            if (healthy.isPresent()) {
                healthySince.putIfAbsent(worker.number(), now);
                healthy.get().heartbeat().lineage().ifPresent(lineage -> noteStart(worker.number(), lineage, now));
            } else {
                healthySince.remove(worker.number());
            }
        });
    }

    private void noteStart(int worker, DatabaseLineage lineage, long now) {
        Start earlier = starts.get(worker);
        if (earlier == null || earlier.incarnation() != lineage.incarnation()) {
            starts.put(worker, new Start(lineage.incarnation(), now, earlier != null));
        }
    }

    /** A worker with an older map may not know yet that it is the preferred leader. */
    private static boolean isHealthy(NodeInfo node, ClusterMap map) {
        Heartbeat heartbeat = node.heartbeat();
        return heartbeat.store().status() == Status.HEALTHY && heartbeat.mapVersion() >= map.version();
    }
}
