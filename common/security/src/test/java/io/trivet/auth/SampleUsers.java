package io.trivet.auth;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Users for tests. Each user's token and common name are the same as the user's name. */
public final class SampleUsers {
    public static final Instant EXPIRY = Instant.parse("2999-01-01T00:00:00Z");

    public static final User CLIENT = user("client", UserRole.CLIENT, List.of("x", "own-"), List.of("own-"));
    public static final User READER = user("reader", UserRole.CLIENT, List.of("own-"), List.of());
    public static final User WRITER = user("writer", UserRole.CLIENT, List.of(), List.of("own-"));
    public static final User VIEWER = user("viewer", UserRole.VIEWER, List.of("own-"), List.of());
    public static final User AUDITOR = user("auditor", UserRole.VIEWER, List.of(""), List.of());
    public static final User LIMITED = user("limited", UserRole.OPERATOR, List.of("own-"), List.of("own-"));
    public static final User OPERATOR = User.of("operator", UserRole.OPERATOR, Optional.empty(), Optional.empty());
    public static final User BACKUP = User.of("backup", UserRole.BACKUP, Optional.empty(), Optional.empty());
    public static final List<User> ALL = List.of(CLIENT, READER, WRITER, VIEWER, AUDITOR, LIMITED, OPERATOR, BACKUP);

    private SampleUsers() {}

    public static User user(String name, UserRole role, List<String> read, List<String> write) {
        return User.of(name, role, Optional.of(read), Optional.of(write));
    }

    public static UserDirectory directory(List<User> users) {
        return UsersJson.parse(Path.of("users.json"), json(users));
    }

    public static String json(List<User> users) {
        return new JsonObject()
                .put("users", users.stream().map(SampleUsers::entry).toList())
                .encode();
    }

    private static JsonObject entry(User user) {
        JsonObject token = new JsonObject()
                .put(
                        "sha256",
                        HexFormat.of().formatHex(StoredToken.hash(user.name()).array()))
                .put("expires", EXPIRY.toString());
        return UsersJson.toJson(user).put("common_name", user.name()).put("tokens", List.of(token));
    }

    public static String as(User user) {
        return "Authorization: Bearer " + user.name();
    }
}
