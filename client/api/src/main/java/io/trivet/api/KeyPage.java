package io.trivet.api;

import java.util.List;
import java.util.Optional;

/**
 * One page of a list.
 *
 * @param entries the keys in byte order, or in reverse if you asked for that
 * @param next the argument of {@link ListOptions#setAfter} for the next page; empty on the last page
 * @param folders their names include the prefix and the {@link ListOptions#setDelimiter delimiter}
 */
public record KeyPage(List<KeyValue> entries, Optional<String> next, List<String> folders) {
    /** Creates a page without folders. */
    public KeyPage(List<KeyValue> entries, Optional<String> next) {
        this(entries, next, List.of());
    }
}
