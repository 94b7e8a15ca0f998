package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import java.util.Arrays;
import java.util.Comparator;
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

    /**
     * Direct moves are enough within a zone and for the cap: a fuller worker always has a partition that an emptier
     * worker lacks. Only the cap justifies a move that worsens the spread over the zones.
     */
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
            boolean moved = pushReplica(worker, true, other -> draft.load(other) < bounds.high(other))
                    || pushReplica(worker, true, other -> draft.load(other) < bounds.cap())
                    || pushReplica(worker, false, other -> draft.load(other) < bounds.cap());
            if (!moved) {
                throw new IllegalStateException("a worker exceeds the cap, but no other worker can take a replica");
            }
        }
    }

    private void pushSurplus(int worker) {
        boolean moved = true;
        while (moved && draft.load(worker) > bounds.high(worker)) {
            moved = pushReplica(worker, true, other -> draft.load(other) < bounds.high(other));
        }
    }

    /** Moves one replica to the least loaded worker that can take it. Returns false if no worker can. */
    private boolean pushReplica(int from, boolean keepSpread, IntPredicate hasRoom) {
        int[] held = IntStream.range(0, draft.partitionCount())
                .filter(partition -> draft.holds(from, partition))
                .toArray();
        for (int to : byLoad(hasRoom)) {
            int partition = cheapestToMove(
                    from,
                    to,
                    Arrays.stream(held)
                            .filter(each ->
                                    !draft.holds(to, each) && (!keepSpread || draft.keepsSpread(each, from, to))));
            if (partition != NONE) {
                draft.move(partition, from, to);
                return true;
            }
        }
        return false;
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
    private int cheapestToMove(int from, int to, IntStream partitions) {
        HashRing ring = new HashRing(candidates, to);
        return partitions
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
