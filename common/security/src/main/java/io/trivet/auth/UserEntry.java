package io.trivet.auth;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One user in the users file, with the credentials that authenticate this user.
 *
 * @param commonName the common name of the user's client certificates
 */
public record UserEntry(User user, List<StoredToken> tokens, Optional<String> commonName, OidcNames oidc) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@+-]{0,127}");

    public UserEntry {
        tokens = List.copyOf(tokens);
        if (!NAME.matcher(user.name()).matches()) {
            throw new IllegalArgumentException(
                    "a name must start with a letter or digit, and have at most 128 letters, digits or . _ @ + -");
        }
        if (commonName.filter(String::isBlank).isPresent()) {
            throw new IllegalArgumentException("the common name must not be empty");
        }
    }

    public UserEntry withTokens(List<StoredToken> others) {
        return new UserEntry(user, others, commonName, oidc);
    }
}
