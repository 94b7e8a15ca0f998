package io.trivet.auth;

import static java.util.function.Predicate.not;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The users that the cluster stores. They override the users file, name by name.
 *
 * @param removed the names that are refused even if a file still lists them
 */
public record ClusterUsers(List<UserEntry> entries, List<String> removed) {
    public static final ClusterUsers NONE = new ClusterUsers(List.of(), List.of());

    public ClusterUsers {
        entries = new UserDirectory(entries).entries();
        removed = List.copyOf(removed);
        if (entries.stream().anyMatch(UserEntry::emergency)) {
            throw new IllegalArgumentException("only a users file can have emergency operators; add --file");
        }
        if (removed.stream().anyMatch(byName(entries)::containsKey)) {
            throw new IllegalArgumentException("a name must not be in both 'users' and 'removed'");
        }
    }

    /** Returns the users that a node with this file accepts. The file's order stays, because OIDC groups need it. */
    public List<UserEntry> applyTo(List<UserEntry> file) {
        Map<String, UserEntry> users = byName(file);
        users.putAll(byName(entries));
        removed.forEach(users::remove);
        file.stream().filter(UserEntry::emergency).forEach(entry -> users.put(entry.name(), entry));
        return List.copyOf(users.values());
    }

    /** Stores one user, or removes the name if the entry is empty. */
    public ClusterUsers with(String name, Optional<UserEntry> entry) {
        Map<String, UserEntry> users = byName(entries);
        users.compute(name, (same, old) -> entry.orElse(null));
        Stream<String> names = Stream.concat(removed.stream(), Stream.of(name));
        return new ClusterUsers(
                List.copyOf(users.values()),
                names.filter(each -> !users.containsKey(each)).toList());
    }

    /** Returns the names that the two records treat differently. */
    public List<String> differences(ClusterUsers other) {
        return Stream.concat(missingIn(other), other.missingIn(this)).distinct().toList();
    }

    private Stream<String> missingIn(ClusterUsers other) {
        return Stream.concat(
                entries.stream()
                        .filter(not(new HashSet<>(other.entries)::contains))
                        .map(UserEntry::name),
                removed.stream().filter(not(new HashSet<>(other.removed)::contains)));
    }

    public static Map<String, UserEntry> byName(List<UserEntry> entries) {
        Map<String, UserEntry> index = new LinkedHashMap<>();
        entries.forEach(entry -> index.put(entry.name(), entry));
        return index;
    }
}
