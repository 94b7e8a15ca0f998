package io.trivet.core.watch;

/** Receives the events of one watcher. It runs on the hub's event loop and must return quickly. */
@FunctionalInterface
public interface WatchListener {
    void onEvent(WatchEvent event);

    /**
     * Whether the client keeps up with its events. Before it is ready, a watcher receives changes only while writable.
     */
    default boolean isWritable() {
        return true;
    }
}
