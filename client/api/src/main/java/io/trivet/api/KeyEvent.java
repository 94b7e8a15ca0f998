package io.trivet.api;

import org.jspecify.annotations.Nullable;

/**
 * An event of a watch: the change of a key, or a change of the watch's own state.
 *
 * @param type the kind of event
 * @param key the key that changed; null unless {@link #isChange()}
 * @param entry the key's new state; null unless the type is {@link Type#PUT}
 */
public record KeyEvent(
        Type type, @Nullable String key, @Nullable KeyValue entry) {
    /** Returns whether this event is about a key. */
    public boolean isChange() {
        return key != null;
    }

    /** The kinds of events. */
    public enum Type {
        /** The key was written, touched or listed. */
        PUT,
        /** The key was deleted. */
        DELETE,
        /** The key has expired. */
        EXPIRE,
        /** The watch has caught up, at its start or after {@link #DISCONNECTED} or {@link #RESET}. */
        READY,
        /** The watch has lost its node and tries other nodes. */
        DISCONNECTED,
        /** A {@link #PUT} for each existing key follows, and then {@link #READY}. All other keys are gone. */
        RESET
    }
}
