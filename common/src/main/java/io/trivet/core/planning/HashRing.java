package io.trivet.core.planning;

import io.trivet.core.data.KeyHash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * The circle of consistent hashing, with many points for each worker of a crew.
 *
 * <p>It gives every partition an order of preference among the workers that hardly depends on who else is there. Loads
 * are bounded tightly, so the ring decides only between workers that have room.
 */
final class HashRing {

    private static final int POINTS_PER_WORKER = 64;

    /** The low bits of a point tell whose it is. */
    private static final long OWNER_MASK = 0xFFFF;

    private static final int PARTITION_SALT = -1;

    private final long[] points;

    /** A ring of some workers of the crew, which are named by their index. */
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

    /** Where partitions are on every ring. */
    static long[] partitionPoints(int partitions) {
        long[] points = new long[partitions];
        Arrays.setAll(points, partition -> hash(PARTITION_SALT, partition));
        return points;
    }

    /** The first worker clockwise from a point that is accepted; there has to be one. */
    int find(long from, IntPredicate accepted) {
        int index = successor(from);
        while (!accepted.test(owner(index))) {
            index = (index + 1) % points.length;
        }
        return owner(index);
    }

    /** How far it is, clockwise from a point, to the next point of the ring; halved, so that it is never negative. */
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
