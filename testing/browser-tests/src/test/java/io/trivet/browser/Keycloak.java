package io.trivet.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real Keycloak with two equal realms, which follow the steps in docs/reference/users.md. */
final class Keycloak implements AutoCloseable {
    static final String PASSWORD = "secret";

    private static final Path DIRECTORY = Path.of("target", "keycloak").toAbsolutePath();
    private static final Duration LIMIT = Duration.ofMinutes(4);

    /** Tokens last 10 s, and each refresh token works once. Only the client "trivet" has the audience. */
    private static final String REALM = """
            {"realm": "%1$s", "enabled": true, "accessTokenLifespan": 10, "revokeRefreshToken": true,
             "oauth2DevicePollingInterval": 1,
             "groups": [{"name": "shop"}, {"name": "ads", "subGroups": [{"name": "platform"}]}],
             "users": [{"username": "ann", "enabled": true, "email": "ann@example.com",
                        "firstName": "A", "lastName": "N",
                        "groups": ["/shop", "/ads", "/ads/platform"],
                        "credentials": [{"type": "password", "value": "%3$s"}]}],
             "clients": [
              {"clientId": "wiki", "publicClient": true, "directAccessGrantsEnabled": true},
              {"clientId": "trivet", "publicClient": true, "directAccessGrantsEnabled": true,
               "redirectUris": ["%2$s/"], "webOrigins": ["+"],
               "attributes": {"oauth2.device.authorization.grant.enabled": "true",
                              "pkce.code.challenge.method": "S256"},
               "protocolMappers": [
                {"name": "audience", "protocol": "openid-connect", "protocolMapper": "oidc-audience-mapper",
                 "config": {"included.custom.audience": "trivet", "access.token.claim": "true"}},
                {"name": "groups", "protocol": "openid-connect", "protocolMapper": "oidc-group-membership-mapper",
                 "config": {"claim.name": "groups", "full.path": "true", "access.token.claim": "true"}}]}]}
            """;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port;
    private Process process;

    Keycloak() throws IOException {
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
    }

    String issuer(String realm) {
        return "http://127.0.0.1:" + port + "/realms/" + realm;
    }

    void start(String consoleUrl) throws IOException, InterruptedException {
        Path home = unpack();
        Path realms = Files.createDirectories(home.resolve("data/import"));
        for (String realm : List.of("main", "other")) {
            Files.writeString(realms.resolve(realm + "-realm.json"), REALM.formatted(realm, consoleUrl, PASSWORD));
        }
        ProcessBuilder builder = logged(
                "keycloak.log",
                "sh",
                home.resolve("bin/kc.sh").toString(),
                "start-dev",
                "--import-realm",
                "--db=dev-mem",
                "--http-host=127.0.0.1",
                "--http-port=" + port);
        builder.environment().put("JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1");
        process = builder.start();
        Waits.within(LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .failFast("Keycloak has exited; see " + DIRECTORY, () -> !process.isAlive())
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> send(HttpRequest.newBuilder(URI.create(issuer("other"))))
                                .statusCode()
                        == 200);
    }

    /** Keycloak is not a dependency of this module, because every full build would then download 150 MB. */
    private static Path unpack() throws IOException, InterruptedException {
        Files.createDirectories(DIRECTORY);
        Process maven = logged(
                        "download.log",
                        TestRun.ROOT.resolve("mvnw").toString(),
                        "-B",
                        "-N",
                        "dependency:unpack",
                        "-Dartifact=org.keycloak:keycloak-quarkus-dist:${keycloak.version}:zip",
                        "-DoutputDirectory=" + DIRECTORY,
                        "-DmarkersDirectory=" + DIRECTORY)
                .directory(TestRun.ROOT.toFile())
                .start();
        assertTrue(maven.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS) && maven.exitValue() == 0, "see " + DIRECTORY);
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.filter(Files::isDirectory).max(Path::compareTo).orElseThrow();
        }
    }

    private static ProcessBuilder logged(String log, String... command) {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(DIRECTORY.resolve(log).toFile());
    }

    /** Returns an access token of ann. */
    String token(String realm, String client) throws IOException, InterruptedException {
        JsonObject tokens = requestTokens(realm, client, "grant_type=password&username=ann&password=" + PASSWORD);
        assertEquals(null, tokens.getString("error_description"));
        return tokens.getString("access_token");
    }

    JsonObject requestTokens(String realm, String client, String form) throws IOException, InterruptedException {
        return new JsonObject(send(HttpRequest.newBuilder(URI.create(issuer(realm) + "/protocol/openid-connect/token"))
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString("client_id=" + client + "&" + form)))
                .body());
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.timeout(LIMIT).build(), HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().onExit().join();
        }
    }
}
