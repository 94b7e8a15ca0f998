package io.trivet.client.impl.call;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Finds a key's partition with XXH64, as the server does. A test compares the results with a real cluster. */
final class PartitionHash {
    private static final long P1 = 0x9E3779B185EBCA87L;
    private static final long P2 = 0xC2B2AE3D27D4EB4FL;
    private static final long P3 = 0x165667B19E3779F9L;
    private static final long P4 = 0x85EBCA77C2B2AE63L;
    private static final long P5 = 0x27D4EB2F165667C5L;
    private static final int STRIPE_BYTES = 32;

    private PartitionHash() {}

    static int partition(String key, int partitions) {
        long hash = hash(ByteBuffer.wrap(key.getBytes(StandardCharsets.UTF_8)).order(ByteOrder.LITTLE_ENDIAN));
        return (int) Math.multiplyHigh(hash, partitions) + (hash < 0 ? partitions : 0);
    }

    private static long hash(ByteBuffer input) {
        long hash = input.limit() + (input.limit() < STRIPE_BYTES ? P5 : stripes(input));
        while (input.remaining() >= Long.BYTES) {
            hash = Long.rotateLeft(hash ^ mix(0, input.getLong()), 27) * P1 + P4;
        }
        if (input.remaining() >= Integer.BYTES) {
            hash = Long.rotateLeft(hash ^ Integer.toUnsignedLong(input.getInt()) * P1, 23) * P2 + P3;
        }
        while (input.hasRemaining()) {
            hash = Long.rotateLeft(hash ^ Byte.toUnsignedLong(input.get()) * P5, 11) * P1;
        }
        hash = (hash ^ hash >>> 33) * P2;
        hash = (hash ^ hash >>> 29) * P3;
        return hash ^ hash >>> 32;
    }

    private static long stripes(ByteBuffer input) {
        long[] sums = {P1 + P2, P2, 0, -P1};
        while (input.remaining() >= STRIPE_BYTES) {
            for (int i = 0; i < sums.length; i++) {
                sums[i] = mix(sums[i], input.getLong());
            }
        }
        long hash = Long.rotateLeft(sums[0], 1)
                + Long.rotateLeft(sums[1], 7)
                + Long.rotateLeft(sums[2], 12)
                + Long.rotateLeft(sums[3], 18);
        for (long sum : sums) {
            hash = (hash ^ mix(0, sum)) * P1 + P4;
        }
        return hash;
    }

    private static long mix(long sum, long word) {
        return Long.rotateLeft(sum + word * P2, 31) * P1;
    }
}
