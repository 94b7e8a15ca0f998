package io.trivet.core.planning;

import java.util.Arrays;
import java.util.function.IntPredicate;

/** Puts the replicas of each partition into different zones, as far as the {@link LoadBounds} allow. */
final class ZoneSpreader {
    private static final int NONE = -1;

    private final PlacementDraft draft;
    private final PlacementCandidates candidates;
    private final LoadBounds bounds;

    ZoneSpreader(PlacementDraft draft, LoadBounds bounds) {
        this.draft = draft;
        this.candidates = draft.candidates();
        this.bounds = bounds;
    }

    void addMissingReplicas() {
        HashRing ring = new HashRing(candidates, candidates.workers().toArray());
        for (int partition = 0; partition < draft.partitionCount(); partition++) {
            while (!draft.isFull(partition)) {
                draft.add(partition, pickForNewReplica(ring, partition));
            }
        }
    }

    /** Prefers the zones with the fewest replicas of the partition, and within them workers below their fair load. */
    private int pickForNewReplica(HashRing ring, int partition) {
        for (int inZone = 0; inZone < draft.replicationFactor(); inZone++) {
            int found = nextOnRing(ring, partition, inZone, worker -> draft.load(worker) < bounds.low(worker));
            if (found == NONE) {
                found = nextOnRing(ring, partition, inZone, worker -> draft.load(worker) < bounds.high(worker));
            }
            if (found != NONE) {
                return found;
            }
        }
        return leastLoaded(partition);
    }

    /** Returns the next worker on the ring that has room and whose zone has exactly {@code inZone} replicas. */
    private int nextOnRing(HashRing ring, int partition, int inZone, IntPredicate hasRoom) {
        IntPredicate accepted = worker -> hasRoom.test(worker)
                && !draft.holds(worker, partition)
                && draft.countInZone(partition, candidates.zoneOf(worker)) == inZone;
        // Checking the zones first is cheaper than walking the whole ring in vain.
        return anyInZones(partition, inZone, accepted) ? ring.find(draft.ringPoint(partition), accepted) : NONE;
    }

    private boolean anyInZones(int partition, int inZone, IntPredicate accepted) {
        for (int zone = 0; zone < candidates.zoneCount(); zone++) {
            if (draft.countInZone(partition, zone) == inZone
                    && Arrays.stream(candidates.inZone(zone)).anyMatch(accepted)) {
                return true;
            }
        }
        return false;
    }

    private int leastLoaded(int partition) {
        int least = NONE;
        for (int worker = 0; worker < candidates.size(); worker++) {
            if (!draft.holds(worker, partition) && (least == NONE || draft.load(worker) < draft.load(least))) {
                least = worker;
            }
        }
        return least;
    }

    /** Zones matter more than even load, so this step may fill a worker to the cap, and beyond for the zone limit. */
    void spreadOverZones() {
        for (int partition = 0; partition < draft.partitionCount(); partition++) {
            while (spreadOneReplica(partition)) {
                // Each round moves one replica out of the most crowded zone.
            }
        }
    }

    private boolean spreadOneReplica(int partition) {
        int from = pickFromCrowdedZone(partition);
        int inZone = draft.countInZone(partition, candidates.zoneOf(from));
        int to = inZone > 1 ? pickInEmptierZone(partition, inZone - 1) : NONE;
        boolean moves = to != NONE && (inZone > bounds.zoneLimit() || draft.load(to) < bounds.cap());
        if (moves) {
            draft.move(partition, from, to);
        }
        return moves;
    }

    /** Picks a replica in the most crowded zone. Prefers a replica that is free to move, then the fullest worker. */
    private int pickFromCrowdedZone(int partition) {
        int best = NONE;
        long most = -1;
        for (int replica : draft.workersOf(partition)) {
            long inZone = draft.countInZone(partition, candidates.zoneOf(replica));
            long free = draft.heldBefore(replica, partition) ? 0 : 1;
            long rank = inZone << 40 | free << 32 | draft.load(replica);
            if (rank > most) {
                best = replica;
            }
            most = Math.max(most, rank);
        }
        return best;
    }

    /** Picks the least loaded worker whose zone has fewer than {@code inZone} of the replicas. */
    private int pickInEmptierZone(int partition, int inZone) {
        int best = NONE;
        for (int zone = 0; zone < candidates.zoneCount(); zone++) {
            if (draft.countInZone(partition, zone) < inZone) {
                for (int worker : candidates.inZone(zone)) {
                    if (hasMoreRoom(worker, best) && !draft.holds(worker, partition)) {
                        best = worker;
                    }
                }
            }
        }
        return best;
    }

    private boolean hasMoreRoom(int worker, int best) {
        return best == NONE || draft.load(worker) < draft.load(best);
    }
}
