package io.trivet.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One page of a list.
 *
 * @param entries the keys in byte order, or in reverse if you asked for that
 * @param next the argument of {@link ListOptions#setAfter} for the next page; empty on the last page
 * @param folders their names include the prefix and the {@link ListOptions#setDelimiter delimiter}
 * @param historyBytes the size of each key's history, also for deleted keys; see {@link ListOptions#setHistoryBytes}
 * @param etag names the state of a snapshot; empty for other lists
 */
public record KeyPage(
        List<KeyValue> entries,
        Optional<String> next,
        List<String> folders,
        Map<String, Integer> historyBytes,
        Optional<String> etag) {
    /** Creates a page without the sizes of histories, and without an ETag. */
    public KeyPage(List<KeyValue> entries, Optional<String> next, List<String> folders) {
        this(entries, next, folders, Map.of(), Optional.empty());
    }

    /** Creates a page without folders. */
    public KeyPage(List<KeyValue> entries, Optional<String> next) {
        this(entries, next, List.of());
    }
}
