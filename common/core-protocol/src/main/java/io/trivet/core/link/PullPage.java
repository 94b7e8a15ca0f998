package io.trivet.core.link;

import io.trivet.core.data.Bytes;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.SiteId;
import java.util.Map;
import java.util.TreeMap;

/**
 * Chosen rows of one partition. Store the cursor only after all of them are merged.
 *
 * @param complete whether the reader now has every change from before its request
 */
public record PullPage(Map<Bytes, SharedRow> rows, PullCursor cursor, boolean complete) {
    /** The response to a request that reads nothing. */
    static final PullPage EMPTY = new PullPage(Map.of(), PullCursor.START, false);

    /** The estimated size of a row without its key and its values. */
    private static final int ROW_BYTES = 128;

    /** A new site would otherwise send everything back that it copies. */
    PullPage withoutWritesOf(SiteId site) {
        Map<Bytes, SharedRow> others = new TreeMap<>(rows);
        others.values().removeIf(row -> row.isUnchangedWriteOf(site));
        return new PullPage(others, cursor, complete);
    }

    long estimatedBytes() {
        return rows.entrySet().stream()
                .mapToLong(entry -> estimatedBytes(entry.getKey(), entry.getValue()))
                .sum();
    }

    static long estimatedBytes(Bytes key, SharedRow row) {
        return ROW_BYTES
                + key.length()
                + row.versions().stream()
                        .mapToLong(version -> version.value().length())
                        .sum();
    }
}
