package io.trivet.core.watch;

/** Whoever watches. Called on the hub's event loop, and has to be quick: others wait behind it. */
@FunctionalInterface
public interface WatchListener {
    void onEvent(WatchEvent event);

    /** Whether what it was told is on its way. Until it is ready, it is told of changes only then. */
    default boolean isWritable() {
        return true;
    }
}
