package io.trivet.core.listing;

import io.trivet.core.data.ListedKey;
import java.util.List;

/**
 * One lane's keys, in key order.
 *
 * @param unservedPartitions the requested partitions that the lane could not list
 */
public record LanePage(List<ListedKey> items, boolean hasMore, List<Integer> unservedPartitions) {}
