package io.trivet.simulation.node;

import io.trivet.core.limit.LimitName;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Lowers some limits of a run's nodes, so that {@link Bursts} reach them. Each run leaves other limits alone, because
 * a small limit would otherwise always hide the limits behind it.
 *
 * @param valueBytes the size of a large value in this run
 */
record SmallLimits(boolean hasBursts, Map<LimitName, Long> ceilings, int valueBytes) {
    /** Only values above 1 KiB need memory to load. */
    private static final int LARGE_BYTES = 1_100;

    /** Such a value travels in several chunks. */
    private static final int HUGE_BYTES = 70_000;

    static final SmallLimits NONE = new SmallLimits(false, Map.of(), LARGE_BYTES);

    /** The smallest size with which one request at a time still succeeds. {@link RunProfile} shrinks some others. */
    private static final Map<LimitName, Integer> SMALLEST_COUNTS = new EnumMap<>(Map.ofEntries(
            Map.entry(LimitName.GATEWAY_OPERATIONS, 8),
            Map.entry(LimitName.LEADER_OPERATIONS, 4),
            Map.entry(LimitName.CACHED_KEYS, 12),
            Map.entry(LimitName.KEYS_IN_DOUBT, 0),
            Map.entry(LimitName.MISSED_KEYS, 1),
            Map.entry(LimitName.VERIFICATION_SCANS, 1),
            Map.entry(LimitName.SNAPSHOT_MEMORY, 17_000),
            Map.entry(LimitName.WATCH_POLLS, 3),
            Map.entry(LimitName.WATCH_CATCH_UPS, 1),
            Map.entry(LimitName.WATCH_SCANS, 1),
            Map.entry(LimitName.REPLICA_REQUESTS, 24),
            Map.entry(LimitName.BACKUP_SESSIONS, 2),
            // A list may ask both lanes of six workers.
            Map.entry(LimitName.RPC_ADDRESSES, 12),
            Map.entry(LimitName.RPC_REQUESTS, 16),
            Map.entry(LimitName.RPC_ADDRESS_REQUESTS, 8),
            // Each node may keep a long poll open.
            Map.entry(LimitName.RPC_RECEIVED_REQUESTS, 16),
            Map.entry(LimitName.RPC_LARGE_BATCHES, 3)));

    /** The same for the limits that hold values, in large values. */
    private static final Map<LimitName, Integer> SMALLEST_SIZES = new EnumMap<>(Map.of(
            LimitName.MEMORY, 32,
            LimitName.CACHED_VALUES, 3,
            LimitName.CACHED_FOLDERS, 1,
            LimitName.WATCH_HISTORY, 1,
            LimitName.RPC_ADDRESS_BYTES, 32,
            LimitName.RPC_SEND_QUEUE, 4));

    static SmallLimits draw(RunProfile profile, SeededRandom random) {
        int valueBytes = random.oneIn(6) ? HUGE_BYTES : LARGE_BYTES;
        Map<LimitName, Long> ceilings = new EnumMap<>(LimitName.class);
        SMALLEST_COUNTS.forEach((name, count) -> ceilings.put(name, (long) count << random.below(2)));
        SMALLEST_SIZES.forEach((name, values) -> ceilings.put(name, (long) values * valueBytes << random.below(3)));
        if (profile.hasRealLimits()) {
            // One page of a move must fit, and a real page has room for all keys of the bursts.
            ceilings.computeIfPresent(LimitName.MEMORY, (name, bytes) -> 6 * bytes);
        }
        int odds = random.pick(List.of(3, 6, 20));
        ceilings.keySet().removeIf(name -> !random.oneIn(odds));
        return new SmallLimits(true, ceilings, valueBytes);
    }

    boolean hasHugeValues() {
        return valueBytes == HUGE_BYTES;
    }
}
