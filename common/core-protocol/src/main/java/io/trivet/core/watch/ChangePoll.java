package io.trivet.core.watch;

import java.util.List;
import java.util.Optional;

/**
 * A gateway's request to a lane for the changes in partitions that the lane leads.
 *
 * @param positions at most one per partition
 * @param waitMillis how long the lane waits for a change. With 0 it does not wait, and also reports unchanged
 *     partitions.
 * @param prefixes the keys that must expire on time; empty if the gateway's earlier prefixes still apply
 * @param keys the lane leaves out the changes of all other keys
 */
public record ChangePoll(
        List<PartitionPosition> positions,
        boolean includeValues,
        long waitMillis,
        Optional<PrefixSet> prefixes,
        PrefixSet keys) {
    /** The position up to which the gateway knows a partition's changes. */
    public record PartitionPosition(int partition, WatchPosition position) {}

    boolean catchesUpOnPrefix() {
        return !isLongPoll() && !keys.equals(PrefixSet.ALL) && keys.prefixes().size() == 1;
    }

    public boolean isLongPoll() {
        return waitMillis > 0;
    }
}
