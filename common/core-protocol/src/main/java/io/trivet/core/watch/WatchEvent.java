package io.trivet.core.watch;

import io.trivet.core.data.Bytes;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import java.util.List;

/** An event for a watcher. Watchers with the same filter receive the same instance, so it is serialized only once. */
public sealed interface WatchEvent {
    /** Whether a client that waits for this one key must read it again. */
    default boolean mayChange(Bytes key) {
        return this instanceof Changed changed
                ? changed.changes().stream().anyMatch(change -> change.key().equals(key))
                : this instanceof Reset || this instanceof Gap;
    }

    /**
     * Every later change will be delivered.
     *
     * @param resumed whether all changes since the watcher's cursor were delivered too
     * @param id the event id from which to resume, or an empty string if there is none
     */
    record Ready(boolean resumed, String id) implements WatchEvent {}

    /**
     * Some keys have changed.
     *
     * @param source the unfiltered changes; all events with the same source follow each other directly
     */
    record Changed(List<Change> changes, PartitionChanges source) implements WatchEvent {}

    /** Some changes were missed, so the watcher must list its keys again. */
    record Reset(String id) implements WatchEvent {}

    /** Some changes were missed, but no event id exists yet. A {@link Reset} follows once there is an id. */
    record Gap() implements WatchEvent {}

    /** All changes up to this event id were delivered. */
    record Checkpoint(String id) implements WatchEvent {}

    record KeepAlive() implements WatchEvent {}

    /** The hub has closed, and no more events follow. */
    record End() implements WatchEvent {}

    /** The node is not ready. The watcher must cancel its subscription, and should use another node. */
    record Unavailable(String detail) implements WatchEvent {}
}
