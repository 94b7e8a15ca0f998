package io.trivet.core.planning;

import io.trivet.api.impl.KeyHash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * A consistent-hashing ring with many points per worker.
 *
 * <p>It gives each partition an order of preference among the workers that barely changes when workers join or leave.
 * {@link LoadBounds} take priority, so the ring only chooses among workers that have room.
 */
final class HashRing {

    private static final int POINTS_PER_WORKER = 64;

    /** The low bits of a point hold the index of its worker. */
    private static final long OWNER_MASK = 0xFFFF;

    private static final int PARTITION_SALT = -1;

    private final long[] points;

    /**
     * @param workers the indexes of the candidates to put on the ring
     */
    HashRing(PlacementCandidates candidates, int... workers) {
        points = new long[workers.length * POINTS_PER_WORKER];
        int at = 0;
        for (int worker : workers) {
            for (int i = 0; i < POINTS_PER_WORKER; i++) {
                points[at++] = hash(candidates.number(worker), i) & ~OWNER_MASK | worker;
            }
        }
        Arrays.sort(points);
    }

    /** Returns the point of each partition, which is the same on every ring. */
    static long[] partitionPoints(int partitions) {
        long[] points = new long[partitions];
        Arrays.setAll(points, partition -> hash(PARTITION_SALT, partition));
        return points;
    }

    /** Returns the first accepted worker clockwise from a point. At least one worker must be accepted. */
    int find(long from, IntPredicate accepted) {
        int index = successor(from);
        while (!accepted.test(owner(index))) {
            index = (index + 1) % points.length;
        }
        return owner(index);
    }

    /** Returns the clockwise distance to the next worker point, halved so that it is never negative. */
    long distance(long from) {
        return points[successor(from)] - from >>> 1;
    }

    private int owner(int index) {
        return (int) (points[index] & OWNER_MASK);
    }

    private int successor(long from) {
        int found = Arrays.binarySearch(points, from);
        return found >= 0 ? found : (-found - 1) % points.length;
    }

    private static long hash(int first, int second) {
        return KeyHash.hash(ByteBuffer.allocate(8).putInt(first).putInt(second).array());
    }
}
