package io.trivet.core.listing;

import io.trivet.core.data.Bytes;
import java.util.List;

/** Asks a lane for a page of keys in these partitions. Only leaders that have verified their stored rows answer. */
public record LaneQuery(List<Integer> partitions, Bytes prefix, Bytes after, int limit, boolean includeValues) {}
