package io.trivet.worker.store;

/** Why a store cannot be used, or not any more. What was under way has an unknown outcome unless it says otherwise. */
public final class StoreException extends RuntimeException {
    /** What whoever uses the store should do about it. */
    public enum Kind {
        /** The connection broke, hung, or could not be made: connect again. */
        UNAVAILABLE,
        /** PostgreSQL answered, with an error: connect again, and tell somebody. */
        STATEMENT_FAILED,
        /** Another connection has taken the fence: connect again, which tells who it was. */
        FENCED,
        /** The database is not the one this process has started over, or not its own any more: stop. */
        NOT_OURS,
        /** The disk refused to be read, and may be back in a moment: connect again, but not for ever. */
        DISK_ERROR,
        /** What was stored cannot be read any more, and would not be the next time: stop, and let others go on. */
        DAMAGED,
        /** The server, or what is stored there, is unfit: stop until somebody has mended it. */
        UNSUPPORTED
    }

    private final Kind kind;

    public StoreException(Kind kind, String message) {
        this(kind, message, null);
    }

    public StoreException(Kind kind, String message, Throwable cause) {
        super(message, cause, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
