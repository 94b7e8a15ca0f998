package io.trivet.http.backend;

import io.trivet.core.watch.WatchCursor;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchListener;
import java.util.Optional;

/**
 * Changes as they happen.
 *
 * @param backlogBytes how many bytes may wait for one client
 */
public record WatchService(Watchers watchers, int backlogBytes) {
    /** Where one begins to watch. A hub's {@code watch} fits. */
    @FunctionalInterface
    public interface Watchers {
        /** Nothing when there are too many, or this node has seen no map. Nothing is told before this returns. */
        Optional<WatchHub.Subscription> watch(WatchFilter filter, Optional<WatchCursor> since, WatchListener listener);
    }
}
