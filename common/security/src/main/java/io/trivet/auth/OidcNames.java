package io.trivet.auth;

import java.util.List;
import java.util.stream.Stream;

/**
 * The subjects and groups of an OpenID Connect provider that act as one user. A subject never matches a group or a user
 * name, because people can often choose their own names at the provider. The names of a further provider start with
 * its {@link OidcProvider#prefix}.
 */
public record OidcNames(List<String> subjects, List<String> groups) {
    public static final OidcNames NONE = new OidcNames(List.of(), List.of());

    public OidcNames {
        subjects = List.copyOf(subjects);
        groups = List.copyOf(groups);
        if (Stream.concat(subjects.stream(), groups.stream()).anyMatch(String::isBlank)) {
            throw new IllegalArgumentException("a subject or a group must not be empty");
        }
    }
}
