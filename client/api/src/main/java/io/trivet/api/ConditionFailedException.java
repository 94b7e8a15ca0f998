package io.trivet.api;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The call was not done, because a condition did not hold. The type is {@code precondition-failed}. */
public final class ConditionFailedException extends NotDoneException {
    private static final long serialVersionUID = 1;
    private final transient @Nullable FailedCondition condition;

    /** Creates the failure of a single write, with the fields of the server's error. */
    public ConditionFailedException(String message, Map<String, Object> problem) {
        this(message, problem, null);
    }

    /** Creates the failure of a transaction. */
    public ConditionFailedException(String message, Map<String, Object> problem, @Nullable FailedCondition condition) {
        super("precondition-failed", message, problem);
        this.condition = condition;
    }

    /** Returns which condition of a transaction has failed. The result is empty for a single write. */
    public Optional<FailedCondition> condition() {
        return Optional.ofNullable(condition);
    }

    /**
     * Returns the ETag that the key of a single write had, or empty if the key was absent.
     *
     * @throws IllegalStateException for a transaction; add a get to it, and use {@link FailedCondition#reads()}
     */
    public Optional<String> currentEtag() {
        if (condition != null) {
            throw new IllegalStateException("A transaction reports an ETag only for a get. See condition().");
        }
        return Optional.ofNullable((String) problem().get("etag"));
    }

    @Override
    public ConditionFailedException withMessage(String message) {
        return new ConditionFailedException(message, problem(), condition);
    }
}
