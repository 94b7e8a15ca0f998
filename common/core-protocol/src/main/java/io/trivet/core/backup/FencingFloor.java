package io.trivet.core.backup;

import io.trivet.core.sharing.SharedKeyRules;
import java.util.OptionalLong;

/**
 * The number with which a restore raises the fencing numbers of a cluster above those of every earlier cluster.
 *
 * <p>A backup cannot say which numbers were issued after it, or after an earlier restore of it. So the floor comes from
 * the wall clock, and grows faster than any key can change.
 */
public final class FencingFloor {
    /** Floors stay below this limit for 178 years. The rest up to 2^53 belongs to the homes of linked sites. */
    public static final long LIMIT = SharedKeyRules.FIRST_HOME_NUMBER;

    private static final long START_OF_2026_MILLIS = 1_767_225_600_000L;
    private static final long NUMBERS_PER_MILLI = 100;

    private FencingFloor() {}

    /** Returns empty if the clock is obviously wrong. */
    public static OptionalLong at(long wallClockMillis) {
        long floor = (wallClockMillis - START_OF_2026_MILLIS) * NUMBERS_PER_MILLI;
        return floor > 0 && floor < LIMIT ? OptionalLong.of(floor) : OptionalLong.empty();
    }
}
