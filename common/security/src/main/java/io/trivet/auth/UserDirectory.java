package io.trivet.auth;

import io.trivet.core.data.Bytes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Users, indexed by name and by credentials. Immutable. */
public final class UserDirectory {
    public static final UserDirectory EMPTY = new UserDirectory(List.of());

    private final Map<String, UserEntry> byName = new LinkedHashMap<>();
    private final Map<Bytes, Identity> byTokenHash = new HashMap<>();
    private final Map<String, User> byCommonName = new HashMap<>();
    private final Map<String, User> bySubject = new HashMap<>();
    private final Map<String, User> byGroup = new LinkedHashMap<>();
    private final boolean strict;

    /** @throws IllegalArgumentException if a name, token, common name, subject or group is not unique */
    public UserDirectory(List<UserEntry> entries) {
        this(entries, true);
    }

    /** @param strict if false, repeated credentials belong to the first user that has them */
    UserDirectory(List<UserEntry> entries, boolean strict) {
        this.strict = strict;
        for (UserEntry entry : entries) {
            User user = entry.user();
            putOnce(byName, user.name(), entry, "the user '" + user.name() + "'");
            entry.commonName().ifPresent(name -> putOnce(byCommonName, name, user, "the common name '" + name + "'"));
            entry.oidc().subjects().forEach(name -> putOnce(bySubject, name, user, "the subject '" + name + "'"));
            entry.oidc().groups().forEach(name -> putOnce(byGroup, name, user, "the group '" + name + "'"));
            for (StoredToken token : entry.tokens()) {
                Identity identity = new Identity(user, "token", Optional.of(token.expires()));
                putOnce(byTokenHash, token.sha256(), identity, "the token " + token.id());
            }
        }
    }

    private <K, V> void putOnce(Map<K, V> index, K key, V value, String description) {
        if (index.putIfAbsent(key, value) != null && strict) {
            throw new IllegalArgumentException(description + " must appear only once");
        }
    }

    public List<UserEntry> entries() {
        return List.copyOf(byName.values());
    }

    int size() {
        return byName.size();
    }

    /** Returns the user with this subject, or else all users with one of these groups, in the order of the entries. */
    public List<User> byOidcNames(String subject, Set<String> groups) {
        return bySubject.containsKey(subject)
                ? List.of(bySubject.get(subject))
                : byGroup.keySet().stream()
                        .filter(groups::contains)
                        .map(byGroup::get)
                        .distinct()
                        .toList();
    }

    Optional<Identity> byTokenHash(Bytes sha256) {
        return Optional.ofNullable(byTokenHash.get(sha256));
    }

    Optional<User> byCommonName(String commonName) {
        return Optional.ofNullable(byCommonName.get(commonName));
    }
}
