package io.trivet.core.data;

/** A key as a database or a cache has it. Only a {@link ListedKey} may reach a client (rule read-doubtful-keys). */
public sealed interface ScannedKey permits ListedKey, DoubtfulKey {
    Bytes key();

    /** Returns how much the key adds to the size of a page. */
    int bytes();
}
