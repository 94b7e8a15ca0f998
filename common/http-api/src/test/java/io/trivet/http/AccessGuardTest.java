package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.http.backend.HttpApiSettings.Access;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the checks of the Host header, the Origin header and the token. */
class AccessGuardTest {
    private static final HttpTestServer SERVER = new HttpTestServer(TestSettings.withHost("Trivet.example"));
    private static final String TOKEN = "s3cret-token";
    private static final HttpTestServer LOCKED = new HttpTestServer(
            TestSettings.withHost(Access.ANY_HOST),
            TestSettings.WATCH,
            new Authenticator(Optional.of(TOKEN), Optional.empty(), Optional.empty(), () -> 0));

    @AfterAll
    static void close() {
        SERVER.close();
        LOCKED.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
        LOCKED.reset();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost",
                "LOCALHOST:8000",
                "console.localhost",
                "127.0.0.1:8000",
                "10.1.2.3",
                "[::1]:8000",
                "[fe80::1]",
                "trivet.example",
                "TRIVET.example:443"
            })
    void ownHostsAreServed(String host) {
        SERVER.get("/v1/kv/a", "Host: " + host).is(404);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example",
                "localhost.evil.example",
                "xlocalhost",
                "sub.trivet.example",
                "1.2.3",
                "1.2.3.4.5",
                "256.1.1.1",
                "127.0.0.1.evil.example"
            })
    void rejectsOtherHosts(String host) {
        SERVER.get("/v1/kv/a", "Host: " + host).problem(403, "host-not-allowed");
        SERVER.get("/health/live", "Host: " + host).problem(403, "host-not-allowed");
    }

    @Test
    void wildcardAllowsAnyHost() {
        LOCKED.get("/health/live", "Host: whatever.example").is(200);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, http://localhost, 201",
        "localhost:8000, http://localhost:8000, 201",
        "localhost:80, http://localhost, 201",
        "trivet.example, https://trivet.example, 201",
        "trivet.example:443, https://trivet.example, 201",
        "LocalHost, http://localHOST, 201",
        "localhost:8000, http://localhost:3000, 403",
        "localhost, http://localhost:3000, 403",
        "localhost, http://evil.example, 403",
        "localhost, https://localhost:80, 403",
        "127.0.0.1, http://localhost, 403",
        "localhost, null, 403",
        "localhost, localhost, 403",
        "localhost, '', 403",
        "localhost, file://, 403",
    })
    void pagesOfOtherOriginsMayNotWrite(String host, String origin, int status) {
        SERVER.put("/v1/kv/a", "1", "Host: " + host, "Origin: " + origin).is(status);
        SERVER.get("/v1/kv/b", "Host: " + host, "Origin: " + origin).is(404);
        if (status == 403) {
            SERVER.post("/v1/kv/a?increment=1", "Host: " + host, "Origin: " + origin)
                    .problem(403, "origin-not-allowed");
            SERVER.delete("/v1/kv/a", "Host: " + host, "Origin: " + origin).problem(403, "origin-not-allowed");
            assertTrue(SERVER.workers.states.isEmpty());
        }
    }

    @Test
    void checksEveryOriginHeader() {
        SERVER.put("/v1/kv/a", "1", "Origin: http://localhost", "Origin: http://evil.example")
                .is(403);
    }

    @Test
    void requiresTheConfiguredToken() {
        LOCKED.put("/v1/kv/a", "1", "Authorization: Bearer " + TOKEN).is(201);
        LOCKED.get("/v1/kv/a", "authorization: bearer   " + TOKEN).is(200);
        LOCKED.get("/v1/kv/a").problem(401, "unauthenticated").has("www-authenticate", "Bearer realm=\"trivet\"");
        LOCKED.get("/nothing").problem(401, "unauthenticated");
        LOCKED.get("/metrics").problem(401, "unauthenticated");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Bearer",
                "Bearer ",
                "Bearer s3cret-toke",
                "Bearer s3cret-token1",
                "Bearer S3cret-token",
                "Basic s3cret-token",
                "s3cret-token",
                "Bearer s3cret-token, Bearer s3cret-token"
            })
    void rejectsWrongTokens(String field) {
        LOCKED.get("/v1/kv/a", "Authorization: " + field).problem(401, "unauthenticated");
    }

    @Test
    void probesAndTheDocumentNeedNoToken() {
        for (String path : List.of("/health/live", "/health/ready", "/health", "/openapi.yaml")) {
            LOCKED.get(path).is(200);
        }
    }
}
