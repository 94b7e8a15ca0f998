package io.trivet.client;

import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** The write was not done, because its condition did not hold. The type is {@code precondition-failed}. */
public final class ConditionFailedException extends NotDoneException {
    private static final long serialVersionUID = 1;

    /** Creates a failure with the fields of the server's error. */
    public ConditionFailedException(String message, JsonObject problem) {
        super("precondition-failed", message, problem);
    }

    /** Returns the ETag that the key had, or empty if the key was absent. */
    public Optional<String> currentEtag() {
        return Optional.ofNullable(problem().getString("etag"));
    }
}
