package io.trivet.core.watch;

import java.util.List;

/**
 * What a lane tells a gateway: of some of the partitions that it was asked about, or of none.
 *
 * @param notLeading partitions that this lane does not lead, or not any more
 */
public record ChangeBatch(List<PartitionChanges> partitions, List<Integer> notLeading) {
    public static final ChangeBatch EMPTY = new ChangeBatch(List.of(), List.of());

    /**
     * What has changed in one partition between two positions: of each key that changed the newest state, one at least,
     * in the order in which these were chosen.
     *
     * @param from as it was asked; by that whoever asked knows an answer that it has had already
     * @param hasGap whether changes are missing, because they cannot be told any more
     */
    public record PartitionChanges(
            int partition, WatchPosition from, WatchPosition to, boolean hasGap, List<Change> changes) {}
}
