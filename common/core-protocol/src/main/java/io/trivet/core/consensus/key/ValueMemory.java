package io.trivet.core.consensus.key;

import io.trivet.core.limit.LimitName;

/** The memory that a lane has for the values of its keys. */
public interface ValueMemory {
    /**
     * Reserves memory for a value while its key is being learned.
     *
     * @param endsIntent whether a step that ends an intent waits for this value
     */
    boolean tryReserve(long bytes, boolean endsIntent);

    void release(long bytes);

    /** Whether the keys in use alone exceed the limit. */
    boolean isExceeded();

    /** Counts an operation that is rejected for lack of this memory. */
    LimitName refuse();
}
