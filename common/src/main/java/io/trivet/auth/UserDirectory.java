package io.trivet.auth;

import io.trivet.core.data.Bytes;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The content of a users file, indexed by name and by credentials. Immutable. */
public final class UserDirectory {
    public static final UserDirectory EMPTY = new UserDirectory(List.of());

    private final Map<String, UserEntry> byName = new LinkedHashMap<>();
    private final Map<Bytes, Identity> byTokenHash = new HashMap<>();
    private final Map<String, User> byCommonName = new HashMap<>();

    /** @throws IllegalArgumentException if a name, a token or a common name is not unique */
    public UserDirectory(List<UserEntry> entries) {
        for (UserEntry entry : entries) {
            User user = entry.user();
            putOnce(byName, user.name(), entry, "the user '" + user.name() + "'");
            entry.commonName().ifPresent(name -> putOnce(byCommonName, name, user, "the common name '" + name + "'"));
            for (StoredToken token : entry.tokens()) {
                Identity identity = new Identity(user, "token", Optional.of(token.expires()));
                putOnce(byTokenHash, token.sha256(), identity, "the token " + token.id());
            }
        }
    }

    private static <K, V> void putOnce(Map<K, V> index, K key, V value, String description) {
        if (index.putIfAbsent(key, value) != null) {
            throw new IllegalArgumentException(description + " must appear only once");
        }
    }

    public List<UserEntry> entries() {
        return List.copyOf(byName.values());
    }

    public Optional<User> byName(String name) {
        return Optional.ofNullable(byName.get(name)).map(UserEntry::user);
    }

    Optional<Identity> byTokenHash(Bytes sha256) {
        return Optional.ofNullable(byTokenHash.get(sha256));
    }

    Optional<User> byCommonName(String commonName) {
        return Optional.ofNullable(byCommonName.get(commonName));
    }
}
