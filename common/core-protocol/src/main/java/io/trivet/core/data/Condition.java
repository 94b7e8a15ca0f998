package io.trivet.core.data;

import java.util.UUID;

/** A requirement that a transaction has for one key. */
public sealed interface Condition {
    Bytes key();

    /** The key's ETag, version or existence satisfies the precondition. */
    record Matches(Bytes key, Precondition precondition) implements Condition {}

    /**
     * The key stores a lock, and this lease holds it.
     *
     * @param fencingNumber names the grant. The id alone does not, because a delayed request can give a lease its lock
     *     again after others have held it.
     */
    record Held(Bytes key, UUID leaseId, long fencingNumber) implements Condition {
        public static final long ANY_GRANT = 0;

        public Held(Bytes key, UUID leaseId) {
            this(key, leaseId, ANY_GRANT);
        }
    }
}
