package io.trivet.oidc;

import io.trivet.auth.Identity;

/**
 * The owner of a verified token.
 *
 * @param validUntil the end of the token's life in epoch milliseconds, including the allowed clock skew
 */
record OidcIdentity(Identity.Person person, long validUntil) {}
