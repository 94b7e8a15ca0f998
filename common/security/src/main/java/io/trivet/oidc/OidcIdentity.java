package io.trivet.oidc;

import io.trivet.auth.Identity;
import java.util.Set;

/**
 * The owner of a verified token.
 *
 * @param validUntil the end of the token's life in epoch milliseconds, including the allowed clock skew
 */
record OidcIdentity(Identity.Person person, Set<String> groups, long validUntil) {
    OidcIdentity {
        groups = Set.copyOf(groups);
    }
}
