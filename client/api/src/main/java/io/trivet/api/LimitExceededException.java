package io.trivet.api;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** The increment was not done, because of its {@code min} or {@code max}. The type is {@code limit-exceeded}. */
public final class LimitExceededException extends NotDoneException {
    private static final long serialVersionUID = 1;

    /** Creates a failure with the fields of the server's error. */
    public LimitExceededException(String message, Map<String, Object> problem) {
        super("limit-exceeded", message, problem);
    }

    /** Returns the time until the counter expires, if it has an expiry. A transaction does not report it. */
    public Optional<Duration> retryAfter() {
        return Optional.ofNullable((Number) problem().get("expires_in_ms"))
                .map(millis -> Duration.ofMillis(millis.longValue()));
    }

    @Override
    public LimitExceededException withMessage(String message) {
        return new LimitExceededException(message, problem());
    }
}
