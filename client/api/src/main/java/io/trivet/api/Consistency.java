package io.trivet.api;

/** The guarantee of a read. */
public enum Consistency {
    /** Sees every write that was confirmed before the read began. */
    LINEARIZABLE,
    /** Sees at least the value that {@link ReadOptions#setSeen} names. */
    SESSION,
    /** Returns what one worker stores, which may be stale or unconfirmed. Requires {@link ReadOptions#setWorker}. */
    LOCAL
}
