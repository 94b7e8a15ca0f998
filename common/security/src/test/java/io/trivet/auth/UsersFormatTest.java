package io.trivet.auth;

import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class UsersFormatTest {
    /** A sample has one line, so it lacks the file's white space. */
    private static final SampleFormat<UserEntry> FORMAT = new SampleFormat<>(
            entry -> new JsonObject(UsersJson.format(new UserDirectory(List.of(entry)))).encode(),
            json -> UsersJson.parse(Path.of("users.json"), json).entries().get(0));

    @Test
    void usersFiles() throws IOException {
        SampleFile file = new SampleFile("users");
        file.addEach(
                FORMAT,
                "role",
                UserRole.values(),
                role -> new UserEntry(
                        User.of("ada", role, Optional.empty(), Optional.empty()),
                        List.of(),
                        Optional.empty(),
                        new OidcNames(List.of(), List.of())));
        file.add(
                FORMAT,
                "full",
                new UserEntry(
                        SampleUsers.user("shop", UserRole.CLIENT, List.of("a/", "b/"), List.of("b/")),
                        List.of(new StoredToken(StoredToken.hash("abc"), Instant.parse("2030-01-31T00:00:00Z"))),
                        Optional.of("shop.example"),
                        new OidcNames(List.of("subject"), List.of("group"))));

        file.add(
                FORMAT,
                "emergency",
                new UserEntry(SampleUsers.OPERATOR, List.of(), Optional.empty(), OidcNames.NONE, true));
        file.add(
                new SampleFormat<ClusterUsers>(users -> UsersJson.toJson(users).encode(), UsersJson::parseCluster),
                "cluster",
                new ClusterUsers(
                        SampleUsers.directory(List.of(SampleUsers.CLIENT)).entries(), List.of("bob")));
        file.verify(UserEntry.class);
    }
}
