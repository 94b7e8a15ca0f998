package io.trivet.core.data;

/**
 * One operation of a client.
 *
 * @param fingerprint a hash of the request, to tell a retry from another request under the same id
 * @param gateway the gateway session that sees it through
 * @param answeredBelow every operation of that gateway with a lower id has been answered
 */
public record Operation(
        OperationId id,
        Bytes key,
        Action action,
        Precondition precondition,
        int fingerprint,
        int gateway,
        OperationId answeredBelow) {

    public boolean isRead() {
        return action instanceof Action.Get;
    }

    public Operation withId(OperationId newId) {
        return new Operation(newId, key, action, precondition, fingerprint, gateway, answeredBelow);
    }

    /** What an operation does to its key. */
    public sealed interface Action {
        /** No time to live: the value stays until it is written over. */
        long NO_TTL = 0;

        /** @param maxBytes for a longer value the leader answers only its size, so that the gateway can make room first */
        record Get(int maxBytes) implements Operation.Action {
            public static final int ANY_SIZE = 0;

            public Get() {
                this(ANY_SIZE);
            }

            public boolean accepts(int size) {
                return maxBytes == ANY_SIZE || size <= maxBytes;
            }
        }

        /** Stores a value, with a time to live in milliseconds or {@link #NO_TTL}. */
        record Put(Bytes value, String mediaType, long ttlMillis) implements Operation.Action {}

        record Delete() implements Operation.Action {}

        /** Adds to a decimal value; an absent one counts as 0. The time to live stays. */
        record Increment(long delta) implements Operation.Action {}

        /** Sets the time to live anew; the value and its ETag stay. */
        record Touch(long ttlMillis) implements Operation.Action {}

        /** The bytes that the action is expected to move, if its value is {@linkplain KeyState.Content#LARGE_BYTES large}. Otherwise 0. */
        default int largeBytes() {
            int bytes = this instanceof Put put ? put.value.length() : this instanceof Get get ? get.maxBytes : 0;
            return bytes > KeyState.Content.LARGE_BYTES ? bytes : 0;
        }
    }
}
