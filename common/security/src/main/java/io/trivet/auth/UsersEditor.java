package io.trivet.auth;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Changes the users in a file or in a cluster. */
public interface UsersEditor {
    List<UserEntry> read();

    /** Changes one user atomically. An empty entry means that the user does not exist. The change may run again. */
    void edit(String name, UnaryOperator<Optional<UserEntry>> change);

    default UserEntry get(String name) {
        return read().stream()
                .filter(entry -> entry.name().equals(name))
                .findAny()
                .orElseThrow(() -> missing(name));
    }

    default void add(UserEntry entry) {
        edit(entry.name(), old -> {
            if (old.isPresent()) {
                throw new UsersFileException("The user '" + entry.name()
                        + "' already exists. Use 'token' to add a token, or 'set' to change permissions.");
            }
            return Optional.of(entry);
        });
    }

    default void setPermissions(User user) {
        update(user.name(), old -> new UserEntry(user, old.tokens(), old.commonName(), old.oidc(), old.emergency()));
    }

    default void addToken(String name, StoredToken token) {
        update(
                name,
                entry -> entry.withTokens(
                        Stream.concat(entry.tokens().stream(), Stream.of(token)).toList()));
    }

    default void revokeToken(String name, String id) {
        update(name, entry -> {
            List<StoredToken> kept = new ArrayList<>(entry.tokens());
            if (!kept.removeIf(token -> token.id().equals(id))) {
                throw new UsersFileException(
                        "The user '" + name + "' has no token with this id. Use 'list' to see the ids.");
            }
            return entry.withTokens(kept);
        });
    }

    default void remove(String name) {
        update(name, entry -> null);
    }

    private void update(String name, UnaryOperator<UserEntry> change) {
        edit(name, old -> Optional.ofNullable(change.apply(old.orElseThrow(() -> missing(name)))));
    }

    private static UsersFileException missing(String name) {
        return new UsersFileException("The user '" + name + "' does not exist. Use 'list' to see the users.");
    }
}
