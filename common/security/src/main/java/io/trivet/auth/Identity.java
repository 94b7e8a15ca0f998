package io.trivet.auth;

import java.time.Instant;
import java.util.Optional;

/**
 * The result of a successful authentication.
 *
 * @param method the kind of credentials, such as {@code token} or {@code certificate}
 * @param expires the time from which these credentials are rejected
 * @param subject the owner of an OpenID Connect token, because several owners may share the user
 */
public record Identity(User user, String method, Optional<Instant> expires, Optional<String> subject) {
    public Identity(User user, String method, Optional<Instant> expires) {
        this(user, method, expires, Optional.empty());
    }
}
