package io.trivet.api;

import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A failed call. The subclass says whether data may have changed, and {@link #type()} says why the call failed. */
public abstract sealed class TrivetException extends RuntimeException
        permits NotDoneException, OutcomeUnknownException {
    private static final long serialVersionUID = 1;
    private final String type;
    private final transient @Nullable Map<String, Object> problem;

    TrivetException(String type, String message, Map<String, Object> problem) {
        super(message);
        this.type = type;
        this.problem = problem;
    }

    /**
     * Returns the server's problem type without its prefix, such as {@code key-not-allowed}. The client adds {@code
     * unreachable}, {@code client-overloaded}, {@code no-token}, {@code unexpected-response}, {@code
     * response-too-large}, {@code skipped} and {@code closed}.
     * Locks add  {@code lease-expired} and {@code cancelled}.
     */
    public String type() {
        return type;
    }

    /** Returns the HTTP status of the server's error, or 0 if there is none. */
    public int status() {
        return problem().get("status") instanceof Integer status ? status : 0;
    }

    /** Returns all fields of the server's error, or an empty map if there is none. */
    public Map<String, @Nullable Object> problem() {
        return problem == null ? Map.of() : Collections.unmodifiableMap(problem);
    }

    /** Returns a failure with the same class and fields, but with another message and the present stack trace. */
    public abstract TrivetException withMessage(String message);
}
