package io.trivet.core.watch;

import java.util.List;

/**
 * What a watcher is told. All who want the same are told by the same object, so that it is turned into text once.
 */
public sealed interface WatchEvent {
    /**
     * From here on every change is told.
     *
     * @param resumed whether also those since the id that the watcher came with
     * @param id stands for all that was told before; empty where there is none
     */
    record Ready(boolean resumed, String id) implements WatchEvent {}

    record Changed(List<Change> changes) implements WatchEvent {}

    /** Changes are missing. */
    record Reset(String id) implements WatchEvent {}

    /** Changes are missing, and there is no id yet to tell clients so: {@link Reset} follows when there is one. */
    record Gap() implements WatchEvent {}

    /** All before this has been told. */
    record Checkpoint(String id) implements WatchEvent {}

    /** A sign of life. */
    record KeepAlive() implements WatchEvent {}

    /** Nothing more will be told here. */
    record End() implements WatchEvent {}
}
