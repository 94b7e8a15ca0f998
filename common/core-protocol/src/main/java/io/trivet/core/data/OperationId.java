package io.trivet.core.data;

import java.util.UUID;

/**
 * The idempotency key that identifies one client operation across its retries. It is a version 7 UUID, so ids sort by
 * creation time.
 */
public record OperationId(long high, long low) implements Comparable<OperationId> {
    public static final OperationId NONE = new OperationId(0, 0);

    /** Creates an id from a wall-clock time and 74 of the given random bits. */
    public static OperationId of(long timeMillis, long randomHigh, long randomLow) {
        return new OperationId(timeMillis << 16 | 0x7000 | randomHigh & 0xFFF, randomLow & ~(3L << 62) | 2L << 62);
    }

    public static OperationId of(UUID id) {
        return new OperationId(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    public UUID uuid() {
        return new UUID(high, low);
    }

    public boolean isVersion7() {
        return (high >>> 12 & 0xF) == 7 && low >>> 62 == 2;
    }

    public long timeMillis() {
        return high >>> 16;
    }

    public boolean isAbove(OperationId other) {
        return compareTo(other) > 0;
    }

    public static OperationId max(OperationId a, OperationId b) {
        return a.isAbove(b) ? a : b;
    }

    @Override
    public int compareTo(OperationId other) {
        int byTime = Long.compareUnsigned(high, other.high);
        return byTime != 0 ? byTime : Long.compareUnsigned(low, other.low);
    }

    @Override
    public String toString() {
        return uuid().toString();
    }
}
