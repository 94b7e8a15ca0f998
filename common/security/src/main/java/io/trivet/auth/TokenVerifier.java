package io.trivet.auth;

import io.vertx.core.Future;

/** Verifies the bearer tokens that another system has issued. */
@FunctionalInterface
public interface TokenVerifier {
    /**
     * Fails with an {@link AuthenticationException} if the token is not valid. Any other failure means that the token
     * cannot be verified at the moment. Must not block, and may complete on any thread. Open streams call this method
     * every second, so known tokens must be cheap.
     */
    Future<Identity> verify(String token, UserDirectory users);
}
