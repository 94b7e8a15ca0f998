package io.trivet.core.watch;

import java.util.List;

/**
 * A lane's response to a {@link ChangePoll}. It need not cover all requested partitions.
 *
 * @param notLeading the requested partitions that this lane does not lead
 */
public record ChangeBatch(List<PartitionChanges> partitions, List<Integer> notLeading) {
    public static final ChangeBatch EMPTY = new ChangeBatch(List.of(), List.of());

    /**
     * The changes of one partition between two positions, in the order in which they were chosen. Intermediate states
     * of a key may be skipped, but its newest state is always included.
     *
     * @param from the position in the poll, which lets the gateway recognize a stale or repeated response
     * @param hasGap whether some changes are no longer available
     */
    public record PartitionChanges(
            int partition, WatchPosition from, WatchPosition to, boolean hasGap, List<Change> changes) {}
}
