package io.trivet.core.watch;

import io.trivet.core.data.Bytes;
import java.util.List;

/**
 * Selects the changes for a watcher by key prefix, with or without their values.
 *
 * @param timelyExpiry whether the leaders must delete these keys as soon as they expire
 */
public record WatchFilter(Bytes prefix, boolean includeValues, boolean timelyExpiry) {
    public WatchFilter(Bytes prefix, boolean includeValues) {
        this(prefix, includeValues, true);
    }

    List<Change> apply(List<Change> changes) {
        return changes.stream()
                .filter(change -> change.key().startsWith(prefix))
                .map(change -> includeValues ? change : change.withoutValue())
                .toList();
    }
}
