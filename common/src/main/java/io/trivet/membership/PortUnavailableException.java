package io.trivet.membership;

/** Somebody else listens where this process should, or nobody may. */
public final class PortUnavailableException extends RuntimeException {
    public PortUnavailableException(String where, Throwable cause) {
        super("Cannot listen: " + where + ": " + cause.getMessage(), null, false, false);
    }
}
