package io.trivet.http.backend;

import io.trivet.core.watch.WatchCursor;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchListener;
import java.util.Optional;

/**
 * Lets HTTP clients watch changes.
 *
 * @param readiness says whether this node serves watchers at present
 * @param backlogBytes the limit on unread events for one client
 */
public record WatchService(Watchers watchers, ReadinessMonitor readiness, int backlogBytes) {
    /** Registers watchers, usually with the {@link WatchHub}. */
    @FunctionalInterface
    public interface Watchers {
        /**
         * Returns empty if there are too many watchers or this node has no cluster map. The listener is not called
         * before this method returns.
         */
        Optional<WatchHub.Subscription> watch(WatchFilter filter, Optional<WatchCursor> since, WatchListener listener);
    }
}
