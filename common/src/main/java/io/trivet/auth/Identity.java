package io.trivet.auth;

import java.time.Instant;
import java.util.Optional;

/**
 * The result of a successful authentication.
 *
 * @param method the kind of credentials, such as {@code token} or {@code certificate}
 * @param expires the time from which these credentials are rejected
 */
public record Identity(User user, String method, Optional<Instant> expires) {}
