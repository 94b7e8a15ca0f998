package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.certs.CertificateAuthority;
import io.trivet.cli.connection.CliRuntime;
import io.trivet.cli.login.Login;
import io.trivet.cli.login.LoginFile;
import io.trivet.cli.login.RenewingToken;
import io.trivet.cli.terminal.StandardStreams;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code trivet login} against a scripted provider and node. SignInIT uses real ones. */
final class LoginTest {
    private final CliRuntime runtime = CliRuntime.start();
    private final Map<String, String> environment = new HashMap<>();
    private final JsonObject discovery = new JsonObject(new ConcurrentHashMap<>());
    private final List<String> seenByNode = new CopyOnWriteArrayList<>();
    private final AtomicInteger issued = new AtomicInteger();
    private volatile Consumer<HttpServerRequest> tokenEndpoint = this::issue;
    private volatile String issuer;
    private String login;
    private Path file;
    private String node;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        Path tls = CertificateAuthority.create().server("provider").writeTo(home.resolve("tls"));
        PemKeyCertOptions pem =
                new PemKeyCertOptions().setCertPath(tls + "/tls.crt").setKeyPath(tls + "/tls.key");
        issuer = "https://" + listen(new HttpServerOptions().setSsl(true).setKeyCertOptions(pem), this::serveProvider);
        discovery
                .put("issuer", issuer)
                .put("device_authorization_endpoint", issuer + "/device")
                .put("token_endpoint", issuer + "/token");
        node = "http://" + listen(new HttpServerOptions(), this::serveNode);
        login = "login --provider-cacert " + tls.resolve("ca.crt");
        file = home.resolve("trivet/logins.json");
        environment.putAll(Map.of("XDG_CONFIG_HOME", home.toString(), "TRIVET_URL", node));
    }

    @AfterEach
    void stop() {
        runtime.close();
    }

    @Test
    void theTokenIsPrivateAndGoesOnlyToItsCluster() throws IOException {
        assertTrue(run(0, login).contains("confirm the code ABCD"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals("Bearer access-1", tokenOf("locks"));

        String other = "http://" + listen(new HttpServerOptions(), this::serveNode);
        assertEquals("null", tokenOf("locks --url " + other));
        assertEquals("null", tokenOf("locks --url " + node + "," + other));
        LoginFile otherAuthority = new LoginFile(file, List.of(node), List.of(), List.of("/other/ca.crt", ""));
        assertTrue(otherAuthority.read().isEmpty());
        environment.put("TRIVET_TOKEN", "mine");
        assertEquals("Bearer mine", tokenOf("locks"));
        environment.remove("TRIVET_TOKEN");

        run(0, "logout");
        assertFalse(Files.readString(file).contains("refresh-"));
        assertEquals("null", tokenOf("locks"));
        run(3, "logout");
    }

    @Test
    void aSignInAtOneNodeWinsOverTheClientFileForAllNodes() throws IOException {
        String other = "http://" + listen(new HttpServerOptions(), this::serveNode);
        run(0, login);
        environment.remove("TRIVET_URL");
        Path emergency = Files.writeString(file.resolveSibling("admin.token"), "emergency");
        Files.writeString(
                file.resolveSibling("client.json"),
                JsonObject.of("urls", List.of(node, other), "token_file", "admin.token")
                        .encode());

        assertEquals("Bearer access-1", tokenOf("locks"));
        assertEquals("Bearer access-1", tokenOf("locks --url " + other));
        tokenEndpoint = request -> request.response().setStatusCode(400).end();
        makePast("expires_at");
        assertTrue(run(5, "locks").contains("add: --token-file " + emergency.toRealPath()));
        assertEquals("Bearer emergency", tokenOf("locks --token-file " + emergency));
    }

    @Test
    void anotherClusterCannotAskForTheSameClient() {
        String other = "http://" + listen(new HttpServerOptions(), this::serveNode);
        run(0, login);

        assertTrue(run(5, login + " --url " + other).contains("already use the client 'trivet' for [" + node));
        assertEquals(1, issued.get());

        run(0, login + " --url " + node + "," + other);
        run(0, "logout");
        run(0, login + " --url " + other);
    }

    @Test
    void aTokenLastsUntilItExpiresWhileTheProviderIsDown() throws IOException {
        run(0, login);
        makePast("renew_at");
        assertEquals("Bearer access-1", tokenOf("locks"), "A short command must not wait for the provider.");

        tokenEndpoint = request -> request.response().setStatusCode(503).end("<html>Maintenance</html>");
        makePast("expires_at");
        String message = run(5, "locks");
        assertTrue(
                message.contains("cannot be renewed. The provider " + issuer + " has answered with status 503"),
                message);

        tokenEndpoint = this::issue;
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertEquals("Bearer access-2", tokenOf("locks"));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertEquals("Bearer access-2", tokenOf("locks"));
    }

    @Test
    void aRunningCommandRenewsItsToken() {
        run(0, login);
        LoginFile saved = new LoginFile(file, List.of(node), List.of(), List.of("", ""));
        Login first = saved.read().orElseThrow();
        long soon = System.currentTimeMillis() + 200;
        Login brief = new Login(first.provider(), first.accessToken(), first.refreshToken(), soon, soon);
        RenewingToken token =
                new RenewingToken(saved, saved.update(old -> Optional.of(brief)).orElseThrow(), "");

        Awaitility.await()
                .until(() -> Future.<String>future(result ->
                                runtime.vertx().runOnContext(turn -> token.get().onComplete(result)))
                        .await()
                        .equals("access-2"));
    }

    @Test
    void noRequestLeavesTheProviderOrItsEncryption() {
        assertTrue(run(5, "login").contains("--provider-cacert"));
        assertTrue(run(2, "login --url http://192.0.2.1:8000").contains("needs https://"));

        tokenEndpoint = request -> request.response()
                .setStatusCode(307)
                .putHeader("Location", issuer + "/device")
                .end();
        assertTrue(run(5, login).contains("status 307"));
        discovery.put("device_authorization_endpoint", node + "/device");
        assertTrue(run(5, login).contains("no device_authorization_endpoint with HTTPS"));
        discovery.put("issuer", "https://other.example");
        assertTrue(run(5, login).contains("no discovery document with this issuer"));
        issuer = "http://192.0.2.1";
        assertTrue(run(2, login).contains("needs https://"));
        assertFalse(Files.exists(file));
    }

    private String listen(HttpServerOptions options, Consumer<HttpServerRequest> handler) {
        return "127.0.0.1:"
                + runtime.vertx()
                        .createHttpServer(options)
                        .requestHandler(handler::accept)
                        .listen(0, "127.0.0.1")
                        .await()
                        .actualPort();
    }

    private void serveProvider(HttpServerRequest request) {
        switch (request.path()) {
            case "/token" -> tokenEndpoint.accept(request);
            case "/device" ->
                request.response()
                        .end(JsonObject.of(
                                        "verification_uri",
                                        issuer,
                                        "user_code",
                                        "ABCD",
                                        "device_code",
                                        "d",
                                        "interval",
                                        1)
                                .encode());
            default -> request.response().end(discovery.encode());
        }
    }

    private void issue(HttpServerRequest request) {
        int number = issued.incrementAndGet();
        request.response()
                .end(JsonObject.of("access_token", "access-" + number, "refresh_token", "refresh-" + number)
                        .encode());
    }

    /** Answers only whoami, and only if the request has a token. */
    private void serveNode(HttpServerRequest request) {
        boolean asksWho = request.path().equals("/v1/whoami");
        if (asksWho) {
            seenByNode.add(String.valueOf(request.getHeader("Authorization")));
        }
        if (asksWho && request.headers().contains("Authorization")) {
            request.response().end("{\"person\": \"ann\", \"users\": [{\"name\": \"shop\", \"read\": [\"shop/\"]}]}");
            return;
        }
        JsonObject signIn = JsonObject.of("issuer", issuer, "client_id", "trivet", "scope", "openid");
        request.response()
                .setStatusCode(401)
                .putHeader("Content-Type", "application/problem+json")
                .end(JsonObject.of("type", "urn:trivet:problem:unauthenticated", "status", 401, "sign_in", signIn)
                        .encode());
    }

    private void makePast(String field) throws IOException {
        JsonArray logins = new JsonArray(Files.readString(file));
        logins.getJsonObject(0).put(field, 0);
        Files.writeString(file, logins.encode());
    }

    /** Returns the header of a command that begins with whoami. */
    private String tokenOf(String line) {
        seenByNode.clear();
        run(5, line);
        return seenByNode.get(0);
    }

    private String run(int exitCode, String line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int code = new TrivetCli(new StandardStreams(InputStream.nullInputStream(), out, out, "", true))
                .run(runtime, environment, List.of((line + " --timeout 30s").split(" ")));
        String text = out.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, code, text);
        assertFalse(text.matches("(?s).*(access|refresh)-\\d.*"), text);
        return text;
    }
}
