package io.trivet.api.impl;

/** The size of a transaction, which nodes enforce, and which clients need to plan an update or an undo. */
public final class TransactionLimit {
    /** The limit for the conditions, and for the different keys of conditions and operations together. */
    public static final int MAX_KEYS = 500;

    private TransactionLimit() {}
}
