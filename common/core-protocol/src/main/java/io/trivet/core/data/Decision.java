package io.trivet.core.data;

/**
 * The end of a transaction: it is committed, or declined for a reason.
 *
 * @param index the position of the condition or operation that caused the decline, and otherwise 0
 */
public record Decision(Kind kind, int index) {
    public static final Decision COMMITTED = new Decision(Kind.COMMITTED, 0);

    /** Databases store the ordinal. Only append to this list. */
    public enum Kind {
        COMMITTED,

        /** The condition at the index does not hold. */
        CONDITION_FAILED,

        /** The increment at the index has found no decimal number, or would overflow. */
        NOT_A_NUMBER,

        /** The increment at the index would raise the value above its maximum, or lower it below its minimum. */
        LIMIT_EXCEEDED,

        /** The values of the gets exceed the limit of this request. The anchor does not remember this decision. */
        RESULT_TOO_LARGE,
        /** The write at the index concerns a shared key whose home is not this site. */
        NOT_AT_HOME,
        /** The revert at the index has found a changed key, or cannot restore its version. */
        REVERT_DECLINED
    }

    public boolean isCommitted() {
        return kind == Kind.COMMITTED;
    }
}
