package io.trivet.auth;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a node may listen. */
@ExtendWith(VertxExtension.class)
final class NodeAuthenticationTest {
    private static final String TOKEN = "0123456789abcdef";

    private final Vertx vertx;

    NodeAuthenticationTest(Vertx vertx) {
        this.vertx = vertx;
    }

    /** Returns whether the started node serves requests without credentials. */
    private boolean isOpen(String host, JsonObject json) throws TimeoutException {
        return isOpen(host, json, Map.of());
    }

    private boolean isOpen(String host, JsonObject json, Map<String, String> environment) throws TimeoutException {
        AuthSettings settings = AuthSettings.read(
                Configuration.read(json, environment, List.of(AuthSettings.GROUP, OidcSettings.GROUP)));
        NodeAuthentication node = new NodeAuthentication(vertx, settings, Optional.empty());
        node.start(host, false).await(20, TimeUnit.SECONDS);
        return node.authenticator().authenticate(new Credentials.None()).succeeded();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "::1", "[::1]"})
    void loopbackNeedsNoUsers(String host) throws TimeoutException {
        assertTrue(isOpen(host, JsonObject.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "10.1.2.3"})
    void otherAddressesNeedADecision(String host) throws TimeoutException {
        assertThrows(InvalidSettingsException.class, () -> isOpen(host, JsonObject.of()));
        assertTrue(isOpen(host, JsonObject.of("HTTP_AUTH", "off")));
        assertFalse(isOpen(host, JsonObject.of("HTTP_AUTH", "off", "TOKEN", TOKEN)));
    }

    @Test
    void aShortTokenIsAllowedOnlyOnLoopback() throws TimeoutException {
        JsonObject settings = JsonObject.of("TOKEN", TOKEN.substring(1), "HTTP_AUTH", "off");
        assertFalse(isOpen("127.0.0.1", settings));
        assertThrows(InvalidSettingsException.class, () -> isOpen("0.0.0.0", settings));
    }

    @Test
    void aClientsTokenIsNotTheNodesToken() throws TimeoutException {
        Map<String, String> client = Map.of("TRIVET_TOKEN", "secret", "TRIVET_URL", "http://a", "TRIVET_CACERT", "b");
        assertTrue(isOpen("127.0.0.1", JsonObject.of(), client));
        assertThrows(
                InvalidSettingsException.class, () -> isOpen("0.0.0.0", JsonObject.of("HTTP_AUTH", "off"), client));
        Map<String, String> file = Map.of("TRIVET_TOKEN_FILE", "token");
        assertThrows(InvalidSettingsException.class, () -> isOpen("0.0.0.0", JsonObject.of("HTTP_AUTH", "off"), file));
        assertFalse(isOpen("0.0.0.0", JsonObject.of(), Map.of("TRIVET_OPERATOR_TOKEN", TOKEN, "TRIVET_TOKEN", "b")));
    }

    @Test
    void aMissingOrEmptyFileAdmitsNobody(@TempDir Path directory) throws IOException, TimeoutException {
        Path file = directory.resolve("users.json");
        JsonObject settings = JsonObject.of("HTTP_AUTH", "off", "USERS_FILE", file.toString());
        assertThrows(InvalidSettingsException.class, () -> isOpen("127.0.0.1", settings));
        Files.writeString(file, SampleUsers.json(List.of()));
        assertFalse(isOpen("127.0.0.1", settings));
    }
}
