package io.trivet.api;

import java.util.List;
import java.util.Map;

/** The call was not done, because another linked site is the home of its key. The type is {@code not-at-home}. */
public final class NotAtHomeException extends NotDoneException {
    private static final long serialVersionUID = 1;

    /** Creates a failure with the fields of the server's error. */
    public NotAtHomeException(String message, Map<String, Object> problem) {
        super("not-at-home", message, problem);
    }

    /** Returns the name of the site that accepts this call, or an empty text if the node did not name it. */
    public String home() {
        return problem().get("home") instanceof String home ? home : "";
    }

    /** Returns the URLs by which this site reaches the home. The list is empty if the node did not name them. */
    public List<String> homeUrls() {
        return problem().get("home_urls") instanceof List<?> urls
                ? urls.stream().map(String::valueOf).toList()
                : List.of();
    }

    @Override
    public NotAtHomeException withMessage(String message) {
        return new NotAtHomeException(message, problem());
    }
}
