package io.trivet.http.backend;

/** Nobody answered in time, or nobody can at the moment. The message is a sentence for the user. */
public final class UnavailableException extends RuntimeException {
    public UnavailableException(String message) {
        super(message, null, false, false);
    }
}
