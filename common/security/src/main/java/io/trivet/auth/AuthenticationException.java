package io.trivet.auth;

import java.util.Optional;

/** Credentials are missing or not valid. The message is sent to the client, so it must not contain secrets. */
public final class AuthenticationException extends RuntimeException {
    private final transient Optional<String> subject;

    public AuthenticationException(String message) {
        this(message, Optional.empty());
    }

    public AuthenticationException(String message, Optional<String> subject) {
        super(message, null, false, false);
        this.subject = subject;
    }

    /** The verified owner of the credentials, if only a matching user is missing. */
    public Optional<String> subject() {
        return subject;
    }

    public static AuthenticationException unknownToken() {
        return new AuthenticationException(
                "The token is wrong, or it has been revoked. Ask an operator for a new token.");
    }
}
