package io.trivet.core.watch;

import io.trivet.core.data.Bytes;
import io.trivet.core.sharing.SitePlan;
import java.util.List;

/**
 * Selects the changes for a watcher by key prefix, with or without their values.
 *
 * @param isStream false if the watcher reads its keys itself at an expiry and after a gap
 */
public record WatchFilter(Bytes prefix, boolean includeValues, boolean isStream) {
    /** The only internal keys that gateways can watch. Gateways hide them from clients. */
    public static final Bytes GATEWAY_RECORDS =
            Bytes.of(new byte[] {SitePlan.RESERVED.array()[0], '/'});

    public WatchFilter(Bytes prefix, boolean includeValues) {
        this(prefix, includeValues, true);
    }

    static boolean isWatchable(Bytes key) {
        return !SitePlan.isInternal(key) || key.startsWith(GATEWAY_RECORDS);
    }

    List<Change> apply(List<Change> changes) {
        return changes.stream()
                .filter(change -> change.key().startsWith(prefix))
                .filter(change -> !prefix.isEmpty() || !SitePlan.isInternal(change.key()))
                .map(change -> includeValues ? change : change.withoutValue())
                .toList();
    }
}
