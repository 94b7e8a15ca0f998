package io.trivet.core.watch;

import io.trivet.core.data.Bytes;
import java.util.Arrays;
import java.util.List;

/**
 * What somebody wants to be told of.
 *
 * @param prefix of the keys
 */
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
