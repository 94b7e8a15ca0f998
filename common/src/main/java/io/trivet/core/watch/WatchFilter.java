package io.trivet.core.watch;

import io.trivet.core.data.Bytes;
import java.util.Arrays;
import java.util.List;

/** Selects the changes for a watcher by key prefix, with or without their values. */
public record WatchFilter(Bytes prefix, boolean includeValues) {
    List<Change> apply(List<Change> changes) {
        return changes.stream()
                .filter(change -> matches(change.key()))
                .map(change -> includeValues ? change : change.withoutValue())
                .toList();
    }

    private boolean matches(Bytes key) {
        int length = prefix.length();
        return key.length() >= length && Arrays.equals(key.array(), 0, length, prefix.array(), 0, length);
    }
}
