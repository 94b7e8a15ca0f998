package io.trivet.worker;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;

/**
 * Remembers the sizes of large values, so that a leader can tell a size without loading the value from PostgreSQL. A
 * size is only a hint. If it is wrong or forgotten, a read takes longer and is still correct.
 */
final class LargeKeys {
    private static final int SLOTS = 1 << 16;

    /** Each slot holds the hash of a key and the size of its value. Empty until the first large value. */
    private long[] slots = {};

    void note(Bytes key, int size) {
        if (size > KeyState.Content.LARGE_BYTES) {
            slots = slots.length == 0 ? new long[SLOTS] : slots;
            slots[slot(key)] = (long) key.hashCode() << Integer.SIZE | size;
        } else if (size(key) > 0) {
            slots[slot(key)] = 0;
        }
    }

    /** Returns 0 if the value is small or unknown. */
    int size(Bytes key) {
        long entry = slots.length == 0 ? 0 : slots[slot(key)];
        return entry != 0 && entry >> Integer.SIZE == key.hashCode() ? (int) entry : 0;
    }

    private static int slot(Bytes key) {
        return key.hashCode() & SLOTS - 1;
    }
}
