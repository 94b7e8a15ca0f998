package io.trivet.auth;

/** Credentials are missing or not valid. The message is sent to the client, so it must not contain secrets. */
public final class AuthenticationException extends RuntimeException {
    public AuthenticationException(String message) {
        super(message, null, false, false);
    }

    public static AuthenticationException unknownToken() {
        return new AuthenticationException(
                "The token is wrong, or it has been revoked. Ask an operator for a new token.");
    }
}
