package io.trivet.core.watch;

import java.util.List;

/**
 * A gateway asks a lane what has changed in partitions that it leads.
 *
 * @param positions each partition once
 * @param includeValues whether values are wanted, too
 * @param waitMillis how long the answer is held back while nothing has changed; at 0 every partition is told of at once
 */
public record ChangePoll(List<PartitionPosition> positions, boolean includeValues, long waitMillis) {
    /** How far a partition's changes are known. */
    public record PartitionPosition(int partition, WatchPosition position) {}

    public boolean isLongPoll() {
        return waitMillis > 0;
    }
}
