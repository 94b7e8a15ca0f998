package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;

import io.trivet.auth.AuthSettings;
import io.trivet.auth.NodeAuthentication;
import io.trivet.auth.OidcNames;
import io.trivet.auth.OidcSettings;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.StoredToken;
import io.trivet.auth.UserDirectory;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersJson;
import io.trivet.settings.Configuration;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Replaces a token in a real users file while a client keeps writing. */
@ExtendWith(VertxExtension.class)
final class TokenRenewalIT {
    @Test
    void noRequestFails(Vertx vertx, @TempDir Path directory) throws IOException, TimeoutException {
        Path file = directory.resolve("users.json");
        write(file, "old");
        JsonObject json = JsonObject.of("USERS_FILE", file.toString());
        AuthSettings settings =
                AuthSettings.read(Configuration.read(json, Map.of(), List.of(AuthSettings.GROUP, OidcSettings.GROUP)));
        NodeAuthentication node = new NodeAuthentication(vertx, settings, Optional.empty());
        node.start("127.0.0.1", false).await(20, TimeUnit.SECONDS);
        try (HttpTestServer server = new HttpTestServer(TestSettings.API, TestSettings.WATCH, node.authenticator())) {
            put(server, "old").is(201);
            write(file, "old", "new");
            awaitThat(() -> {
                put(server, "old").is(200);
                return put(server, "new").status() == 200;
            });
            write(file, "new");
            awaitThat(() -> {
                put(server, "new").is(200);
                return put(server, "old").status() == 401;
            });
        }
    }

    private static RawHttpResponse put(HttpTestServer server, String token) {
        return server.put("/v1/kv/own-a", "1", "Authorization: Bearer " + token);
    }

    private static void write(Path file, String... tokens) throws IOException {
        List<StoredToken> stored = Stream.of(tokens)
                .map(token -> StoredToken.of(token, SampleUsers.EXPIRY))
                .toList();
        UserEntry entry = new UserEntry(SampleUsers.CLIENT, stored, Optional.empty(), OidcNames.NONE);
        Files.writeString(file, UsersJson.format(new UserDirectory(List.of(entry))));
    }
}
