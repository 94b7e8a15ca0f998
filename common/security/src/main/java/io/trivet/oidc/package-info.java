/** Verifies the tokens of an OpenID Connect provider. Start reading at {@link io.trivet.oidc.OidcVerifier}. */
package io.trivet.oidc;
