package io.trivet.api;

import java.util.Map;
import java.util.Optional;

/** The write was not done, because its condition did not hold. The type is {@code precondition-failed}. */
public final class ConditionFailedException extends NotDoneException {
    private static final long serialVersionUID = 1;

    /** Creates a failure with the fields of the server's error. */
    public ConditionFailedException(String message, Map<String, Object> problem) {
        super("precondition-failed", message, problem);
    }

    /** Returns the ETag that the key had, or empty if the key was absent. */
    public Optional<String> currentEtag() {
        return Optional.ofNullable((String) problem().get("etag"));
    }

    @Override
    public ConditionFailedException withMessage(String message) {
        return new ConditionFailedException(message, problem());
    }
}
