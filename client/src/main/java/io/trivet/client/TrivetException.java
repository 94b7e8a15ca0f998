package io.trivet.client;

import io.vertx.core.json.JsonObject;

/** A failed call. The subclass says whether data may have changed, and {@link #type()} says why the call failed. */
public abstract sealed class TrivetException extends RuntimeException
        permits NotDoneException, OutcomeUnknownException {
    private static final long serialVersionUID = 1;
    private final String type;
    private final transient JsonObject problem;

    TrivetException(String type, String message, JsonObject problem) {
        super(message);
        this.type = type;
        this.problem = problem;
    }

    /**
     * Returns the server's problem type without its prefix, such as {@code key-not-allowed}. The client adds {@code
     * unreachable}, {@code client-overloaded}, {@code no-token}, {@code unexpected-response}, {@code
     * response-too-large}, {@code skipped} and {@code closed}.
     * Locks add {@code lock-timeout}, {@code lease-expired} and {@code cancelled}.
     */
    public String type() {
        return type;
    }

    /** Returns the HTTP status of the server's error, or 0 if there is none. */
    public int status() {
        return problem().getValue("status") instanceof Integer status ? status : 0;
    }

    /** Returns all fields of the server's error, or an empty object if there is none. */
    public JsonObject problem() {
        return problem == null ? new JsonObject() : problem.copy();
    }
}
