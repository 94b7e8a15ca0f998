package io.trivet.auth;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of a successful authentication.
 *
 * @param users in the order in which they are tried. Only a member of several OpenID Connect groups has more than one.
 * @param method the kind of credentials, such as {@code token} or {@code certificate}
 * @param expires the time from which these credentials are rejected
 * @param person the owner of an OpenID Connect token, because several owners may share a user
 */
public record Identity(List<User> users, String method, Optional<Instant> expires, Optional<Person> person) {
    /** @param name for people to read. Its owner may be able to change it, so it never decides about a permission. */
    public record Person(String subject, String name, Set<String> groups) {
        public Person {
            groups = Set.copyOf(groups);
        }
    }

    public Identity {
        users = List.copyOf(users);
    }

    public Identity(User user, String method, Optional<Instant> expires) {
        this(List.of(user), method, expires, Optional.empty());
    }

    public Identity withUsers(List<User> others) {
        return new Identity(others, method, expires, person);
    }
}
