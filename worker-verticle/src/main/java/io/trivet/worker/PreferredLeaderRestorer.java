package io.trivet.worker;

import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.NodeInfo;
import io.trivet.membership.NodeList;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds partitions that this worker leads although the map names another as their primary, which it is to be given
 * back: one that was away has come home, or the map has a new one. Only to one that has been well for a while, and a
 * few at a time: each change of leader makes its clients wait for a moment.
 */
final class PreferredLeaderRestorer {
    /**
     * So long it has to have been well, and its partition led from here: one that is about to fail again had better
     * lead nothing, and one that was taken over from just now may be frozen and not be missed yet.
     */
    private static final long STABLE_MILLIS = 2_000;

    /** Until it is tried again with a primary that did not lead what it was given back, however well it seems. */
    private static final long FIRST_BACKOFF_MILLIS = 60_000;

    private static final long MAX_BACKOFF_MILLIS = 3_600_000;

    private static final int MAX_TRANSFERS_PER_ROUND = 8;

    private final NodeList nodes;
    private final Map<Integer, Long> healthySince = new HashMap<>();
    private final Map<Integer, Long> ledSince = new HashMap<>();
    private final Map<Integer, Attempt> lastAttempts = new HashMap<>();

    PreferredLeaderRestorer(NodeList nodes) {
        this.nodes = nodes;
    }

    /** A partition, and the worker that it goes to. */
    record Transfer(int partition, int to) {}

    /** @param led by this worker */
    List<Transfer> dueTransfers(int self, ClusterMap map, Set<Integer> led, long now) {
        updateHealth(map, now);
        ledSince.keySet().retainAll(led);
        led.forEach(partition -> ledSince.putIfAbsent(partition, now));
        List<Transfer> due = new ArrayList<>();
        for (int partition : new TreeSet<>(led)) {
            if (partition >= 0 && partition < map.partitions().size() && due.size() < MAX_TRANSFERS_PER_ROUND) {
                ClusterMap.Assignment assignment = map.assignment(partition);
                if (assignment.preferredLeader() != self
                        && isStable(ledSince.get(partition), now)
                        && isStablyHealthy(assignment.preferredLeader(), now)
                        && !isBackingOff(assignment.preferredLeader(), partition, now)) {
                    due.add(new Transfer(partition, assignment.preferredLeader()));
                }
            }
        }
        return due;
    }

    /** @param backoffMillis for so long the same worker is not given it again, as long as it stays well */
    private record Attempt(int to, long at, long backoffMillis) {}

    /** A worker whose rows of one partition cannot be trusted leads all the others, and is well. */
    private boolean isBackingOff(int worker, int partition, long now) {
        return lastAttempt(worker, partition)
                .filter(last -> now - last.at() < last.backoffMillis())
                .isPresent();
    }

    private Optional<Attempt> lastAttempt(int worker, int partition) {
        return Optional.ofNullable(lastAttempts.get(partition))
                .filter(last -> last.to() == worker && healthySince.getOrDefault(worker, Long.MAX_VALUE) <= last.at());
    }

    /** The other has been asked to lead it. If it did not for long the last time, it rests twice as long. */
    void recordTransfer(Transfer transfer, long now) {
        long backoffMillis = lastAttempt(transfer.to(), transfer.partition())
                .filter(last -> now - last.at() < 2 * last.backoffMillis())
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
            if (nodes.liveWorker(worker.number())
                    .filter(node -> isHealthy(node, map))
                    .isPresent()) {
                healthySince.putIfAbsent(worker.number(), now);
            } else {
                healthySince.remove(worker.number());
            }
        });
    }

    /** One that has not seen this map may not know yet that it is the primary. */
    private static boolean isHealthy(NodeInfo node, ClusterMap map) {
        Heartbeat heartbeat = node.heartbeat();
        return heartbeat.store().status() == Status.HEALTHY && heartbeat.mapVersion() >= map.version();
    }
}
