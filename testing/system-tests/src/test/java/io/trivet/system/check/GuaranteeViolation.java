package io.trivet.system.check;

/** Reports that the cluster broke one of its guarantees. */
public final class GuaranteeViolation extends AssertionError {
    private static final long serialVersionUID = 1;

    public GuaranteeViolation(String format, Object... arguments) {
        super(format.formatted(arguments));
    }

    /** Omits the client's stack trace, which says nothing about the cluster. */
    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
