package io.trivet.register.row;

/** What an operation does to its key. */
public sealed interface Action {
    /** No time to live: the value stays until it is written over. */
    long FOREVER = 0;

    /** @param maxBytes for a longer value the leader answers only its size, so that the gateway can make room first */
    record Get(int maxBytes) implements Action {
        public static final int ANY_SIZE = 0;

        public Get() {
            this(ANY_SIZE);
        }

        public boolean accepts(int size) {
            return maxBytes == ANY_SIZE || size <= maxBytes;
        }
    }

    /** Stores a value, with a time to live in milliseconds or {@link #FOREVER}. */
    record Put(Bytes value, String type, long ttl) implements Action {}

    record Delete() implements Action {}

    /** Adds to a decimal value; an absent one counts as 0. The time to live stays. */
    record Increment(long by) implements Action {}

    /** Sets the time to live anew; the value and its ETag stay. */
    record Touch(long ttl) implements Action {}

    /** The bytes that the action is expected to move, if its value is {@linkplain Content#LARGE large}. Otherwise 0. */
    default int largeBytes() {
        int bytes = this instanceof Put put ? put.value.length() : this instanceof Get get ? get.maxBytes : 0;
        return bytes > Content.LARGE ? bytes : 0;
    }
}
