package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Evens out the number of replicas per worker, after {@link ZoneSpreader} has placed them in different zones. */
final class ReplicaBalancer {

    private static final int NONE = -1;

    /** A sort key holds a ring distance in its high bits and the partition in these bits. */
    private static final long PARTITION_MASK = ClusterMap.MAX_PARTITIONS - 1;

    private final PlacementDraft draft;
    private final PlacementCandidates candidates;
    private final LoadBounds bounds;

    ReplicaBalancer(PlacementDraft draft) {
        this.draft = draft;
        this.candidates = draft.candidates();
        this.bounds = new LoadBounds(candidates, draft.partitionCount(), draft.replicationFactor());
    }

    void balance() {
        ZoneSpreader zones = new ZoneSpreader(draft, bounds);
        // Building the ring is expensive, and usually no replica is missing.
        if (!draft.isFull()) {
            zones.addMissingReplicas();
        }
        // Evening out can make room for more spreading. Neither step undoes the other, so the loop ends.
        int before;
        do {
            before = draft.moveCount();
            zones.spreadOverZones();
            evenOutLoad();
        } while (draft.moveCount() > before);
    }

    /** Only the cap justifies a move that worsens the spread over the zones. No move breaks the zone limit. */
    private void evenOutLoad() {
        candidates.workers().forEach(worker -> pullReplicas(worker, donor -> bounds.cap()));
        candidates.workers().forEach(this::enforceCap);
        int before;
        do {
            before = draft.moveCount();
            candidates.workers().forEach(worker -> pullReplicas(worker, bounds::high));
            candidates.workers().forEach(worker -> pullReplicas(worker, bounds::low));
            candidates.workers().forEach(this::pushSurplus);
        } while (draft.moveCount() > before);
    }

    private void enforceCap(int worker) {
        while (draft.load(worker) > bounds.cap()) {
            if (!pushReplica(worker, other -> draft.load(other) < bounds.high(other))
                    && !pushReplica(worker, other -> draft.load(other) < bounds.cap())) {
                pushAlongChain(worker);
            }
        }
    }

    /**
     * Passes one replica's load to a worker below the cap, on the shortest chain of moves. The zone limit can forbid
     * every direct move, but the cap is high enough for a chain to exist.
     */
    private void pushAlongChain(int start) {
        int[] donors = new int[candidates.size()];
        int[] received = new int[candidates.size()];
        Arrays.fill(received, NONE);
        ArrayDeque<Integer> queue = new ArrayDeque<>(List.of(start));
        while (!queue.isEmpty()) {
            int from = queue.remove();
            int[] held = heldBy(from);
            for (int to : byLoad(other -> other != start && received[other] == NONE)) {
                donors[to] = from;
                received[to] = cheapestToMove(from, to, held, each -> keepsZoneLimit(each, from, to));
                if (received[to] != NONE && draft.load(to) < bounds.cap()) {
                    for (int worker = to; worker != start; worker = donors[worker]) {
                        draft.move(received[worker], donors[worker], worker);
                    }
                    return;
                } else if (received[to] != NONE) {
                    queue.add(to);
                }
            }
        }
        throw new IllegalStateException("a worker exceeds the cap, but no other worker can take a replica");
    }

    private boolean keepsZoneLimit(int partition, int from, int to) {
        return draft.keepsSpread(partition, from, to)
                || draft.countInZone(partition, candidates.zoneOf(to)) < bounds.zoneLimit();
    }

    private void pushSurplus(int worker) {
        boolean moved = true;
        while (moved && draft.load(worker) > bounds.high(worker)) {
            moved = pushReplica(worker, other -> draft.load(other) < bounds.high(other));
        }
    }

    /** Moves one replica to the least loaded worker that can take it. Returns false if no worker can. */
    private boolean pushReplica(int from, IntPredicate hasRoom) {
        int[] held = heldBy(from);
        for (int to : byLoad(hasRoom)) {
            int partition = cheapestToMove(from, to, held, each -> draft.keepsSpread(each, from, to));
            if (partition != NONE) {
                draft.move(partition, from, to);
                return true;
            }
        }
        return false;
    }

    private int[] heldBy(int worker) {
        return IntStream.range(0, draft.partitionCount())
                .filter(partition -> draft.holds(worker, partition))
                .toArray();
    }

    private int[] byLoad(IntPredicate accepted) {
        return candidates
                .workers()
                .filter(accepted)
                .boxed()
                .sorted(Comparator.comparingInt(draft::load))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** Prefers a replica that is free to move, then the partition closest to the receiver on the ring. */
    private int cheapestToMove(int from, int to, int[] held, IntPredicate allowed) {
        HashRing ring = new HashRing(candidates, to);
        return Arrays.stream(held)
                .filter(partition -> !draft.holds(to, partition) && allowed.test(partition))
                .boxed()
                .min(Comparator.comparing((Integer partition) -> draft.heldBefore(from, partition))
                        .thenComparing(partition -> ring.distance(draft.ringPoint(partition))))
                .orElse(NONE);
    }

    /** Fills an underloaded worker with replicas from workers whose load exceeds {@code donorLimit}. */
    private void pullReplicas(int worker, IntUnaryOperator donorLimit) {
        if (draft.load(worker) >= bounds.low(worker)) {
            return;
        }
        for (int partition : pullablePartitions(worker, donorLimit)) {
            int from = draft.load(worker) < bounds.low(worker) ? pickDonor(partition, worker, donorLimit) : NONE;
            if (from != NONE) {
                draft.move(partition, from, worker);
            }
        }
    }

    /** Picks the partition's worker that is furthest above its limit. */
    private int pickDonor(int partition, int to, IntUnaryOperator donorLimit) {
        int donor = NONE;
        int most = 0;
        for (int replica : draft.workersOf(partition)) {
            int surplus = draft.load(replica) - donorLimit.applyAsInt(replica);
            if (surplus > most && draft.keepsSpread(partition, replica, to)) {
                donor = replica;
                most = surplus;
            }
        }
        return donor;
    }

    /** Returns the partitions that the worker could take, closest on the ring first. */
    private int[] pullablePartitions(int worker, IntUnaryOperator donorLimit) {
        HashRing ring = new HashRing(candidates, worker);
        long[] keys = IntStream.range(0, draft.partitionCount())
                .filter(partition -> !draft.holds(worker, partition))
                .filter(partition -> pickDonor(partition, worker, donorLimit) != NONE)
                .mapToLong(partition -> ring.distance(draft.ringPoint(partition)) & ~PARTITION_MASK | partition)
                .toArray();
        Arrays.sort(keys);
        return Arrays.stream(keys).mapToInt(key -> (int) (key & PARTITION_MASK)).toArray();
    }
}
