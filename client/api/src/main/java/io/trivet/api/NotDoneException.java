package io.trivet.api;

import java.util.Map;

/** The call changed nothing, and never will. Every failed read has this outcome. */
public sealed class NotDoneException extends TrivetException
        permits ConditionFailedException, LimitExceededException, NotAtHomeException {
    private static final long serialVersionUID = 1;

    /** Creates a failure that did not come from a server. */
    public NotDoneException(String type, String message) {
        this(type, message, Map.of());
    }

    /** Creates a failure with the fields of the server's error. */
    public NotDoneException(String type, String message, Map<String, Object> problem) {
        super(type, message, problem);
    }

    @Override
    public NotDoneException withMessage(String message) {
        return new NotDoneException(type(), message, problem());
    }
}
