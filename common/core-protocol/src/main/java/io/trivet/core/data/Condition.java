package io.trivet.core.data;

import java.util.UUID;

/** A requirement that a transaction has for one key. */
public sealed interface Condition {
    Bytes key();

    /** The key's ETag, version or existence satisfies the precondition. */
    record Matches(Bytes key, Precondition precondition) implements Condition {}

    /** The key stores a lock, and this lease holds it. */
    record Held(Bytes key, UUID leaseId) implements Condition {}
}
