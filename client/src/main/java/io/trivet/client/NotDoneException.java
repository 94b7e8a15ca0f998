package io.trivet.client;

import io.vertx.core.json.JsonObject;

/** The call changed nothing, and never will. Every failed read has this outcome. */
public sealed class NotDoneException extends TrivetException permits ConditionFailedException {
    private static final long serialVersionUID = 1;

    /** Creates a failure that did not come from a server. */
    public NotDoneException(String type, String message) {
        this(type, message, new JsonObject());
    }

    /** Creates a failure with the fields of the server's error. */
    public NotDoneException(String type, String message, JsonObject problem) {
        super(type, message, problem);
    }
}
