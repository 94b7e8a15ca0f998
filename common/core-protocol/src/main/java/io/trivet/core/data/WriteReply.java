package io.trivet.core.data;

/**
 * The result of a write. The row records it with the operation id, so that a retry gets the same result.
 *
 * @param etag the key's ETag after the write, or {@link RowStamp#NONE} if the key is absent
 * @param version the key's version after the write, or 0 if the key is absent
 * @param counter the new value after an increment, the permit of a lock's holder, or the milliseconds until the expiry
 *     after {@link Kind#LIMIT_EXCEEDED}; otherwise 0
 * @param fencingNumber the key's fencing number after the write; 0 for a decline. For a lock, it is the number of the
 *     lease, and 0 unless the lease holds the lock.
 */
public record WriteReply(Kind kind, RowStamp etag, long version, long counter, long fencingNumber) {
    /** The order matters: {@link #ABSENT} and all later constants mean that the write was declined. */
    public enum Kind {
        CREATED,
        REPLACED,
        DELETED,
        TOUCHED,
        /** The key does not exist. */
        ABSENT,
        /** If-Match or If-None-Match does not hold. */
        PRECONDITION_FAILED,
        /** The requested version is not the next version. */
        VERSION_CONFLICT,
        /** The value is not a decimal number, or the increment would overflow. */
        NOT_A_NUMBER,
        /** The id was already used for a different request. */
        ANOTHER_REQUEST,
        /** The increment would raise the value above its maximum, or lower it below its minimum. */
        LIMIT_EXCEEDED,
        /** Others hold the lock or wait for it, and the request does not wait. */
        LOCK_BUSY,
        /** The lock has no room for another holder or waiter. */
        LOCK_FULL,
        /** The lease does not hold the lock. */
        NO_SUCH_LEASE,
        /** The key has an ordinary value. */
        NOT_A_LOCK,
        /** Linked sites share the key, and only its home may run this operation. It has another home, or none. */
        NOT_AT_HOME;

        public boolean isDecline() {
            return compareTo(ABSENT) >= 0;
        }
    }

    /** Creates a reply that reports the given state of the key. */
    public static WriteReply of(Kind kind, KeyState state, long counter) {
        RowStamp etag = state.isPresent() ? state.etag() : RowStamp.NONE;
        return new WriteReply(kind, etag, state.version(), counter, kind.isDecline() ? 0 : state.fencingNumber());
    }

    public boolean isDecline() {
        return kind.isDecline();
    }
}
