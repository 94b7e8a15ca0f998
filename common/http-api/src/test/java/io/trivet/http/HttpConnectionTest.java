package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests HTTP at the level of bytes on a connection. */
class HttpConnectionTest {
    private static final HttpTestServer SERVER = new HttpTestServer();

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
    }

    @Test
    void supportsPipelining() {
        StringBuilder all = new StringBuilder();
        for (int i = 0; i < 50; i++) {
            all.append("PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n")
                    .append(i + 10);
            all.append("GET /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n\r\n");
        }
        try (RawHttpClient client = SERVER.connect()) {
            client.send(all.toString());
            for (int i = 0; i < 50; i++) {
                client.read().is(i == 0 ? 201 : 200);
                client.read().is(200).hasBody("" + (i + 10));
            }
        }
    }

    @Test
    void aRequestMayComeByteByByte() {
        try (RawHttpClient client = SERVER.connect()) {
            for (byte each : HttpTestServer.request("PUT", "/v1/kv/a", "hello".getBytes())) {
                client.send(new byte[] {each});
            }
            client.read().is(201);
        }
        SERVER.get("/v1/kv/a").hasBody("hello");
    }

    @Test
    void theTargetMayBeAWholeUri() {
        SERVER.put("http://localhost/v1/kv/a%2Fb?ttl=1h", "1").is(201);
        SERVER.get("HTTP://127.0.0.1:99/v1/kv/a/b").is(200).hasBody("1");
        SERVER.get("http://localhost").problem(404, "no-such-path");
        SERVER.get("http://localhost?x=y").problem(404, "no-such-path");
        // The host in the target overrides the Host header.
        SERVER.get("http://evil.example/v1/kv/a/b").problem(403, "host-not-allowed");
        SERVER.get("http://localhost/v1/kv/a/b", "Host: evil.example").is(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v1/kv/a",
                "ftp://localhost/v1/kv/a",
                "localhost:80",
                "http:///v1/kv/a",
                "http://user@localhost/v1/kv/a",
                "/v1/kv/a#b",
                "/v1/kv/\u00e9",
                "/v1/kv/a\u0001",
                "*",
            })
    void rejectsMalformedTargets(String target) {
        assertTrue(SERVER.get(target).status() / 100 == 4);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "GET /v1/kv/a HTTP/1.1; 400",
                "GET /v1/kv/a HTTP/1.1\\r\\nHost: a\\r\\nHost: a; 400",
                "GET /v1/kv/a HTTP/1.1\\r\\nHost: a b; 400",
                "GET /v1/kv/a HTTP/1.1\\r\\nHost: localhost:x; 400",
                "GET /v1/kv/a HTTP/1.1\\r\\nHost: localhost:70000; 400",
                "GET /v1/kv/a HTTP/1.1\\r\\nHost:; 400",
                "GET /v1/kv/a HTTP/1.1\\r\\nHost: localhost\\r\\nno colon; 400",
                "GET /v1/kv/a HTTP/1.1\\r\\nHost: localhost\\r\\nBad Name: 1; 400",
                "GET /v1/kv/a HTTP/x.y\\r\\nHost: localhost; 400",
                "GET; 400",
                "G@T /v1/kv/a HTTP/1.1\\r\\nHost: localhost; 400",
                "CONNECT localhost:80 HTTP/1.1\\r\\nHost: localhost; 400",
                "TRACE /v1/kv/a HTTP/1.1\\r\\nHost: localhost; 405",
                "GET /v1/kv/a HTTP/1.0; 404",
            })
    void malformedRequestsAreRefusedWithAProblem(String lines, int status) {
        try (RawHttpClient client = SERVER.connect()) {
            RawHttpResponse response =
                    client.send(lines.replace("\\r\\n", "\r\n") + "\r\n\r\n").read();
            assertEquals(status, response.status(), response::text);
            response.has("content-type", "application/problem+json").has("x-content-type-options", "nosniff");
            response.has("cross-origin-resource-policy", "same-origin");
        }
    }

    @ParameterizedTest
    @CsvSource({"/v1/kv/a", "/v1/cluster", "/health/live", "/metrics", "/unknown", "/%zz"})
    void otherOriginsMayNotEmbedAnAnswer(String path) {
        SERVER.get(path).has("cross-origin-resource-policy", "same-origin");
    }

    @Test
    void hugeHeadersAreRefused() {
        try (RawHttpClient client = SERVER.connect()) {
            client.send("GET /v1/kv/a HTTP/1.1\r\nHost: localhost\r\nX: " + "x".repeat(17_000) + "\r\n\r\n");
            client.read().problem(431, "headers-too-large");
            assertTrue(client.isClosedByServer());
        }
        try (RawHttpClient client = SERVER.connect()) {
            client.send("GET /v1/kv/" + "x".repeat(17_000) + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
            client.read().problem(414, "uri-too-long");
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void closesAnHttp10ConnectionAfterTheResponse() {
        try (RawHttpClient client = SERVER.connect()) {
            client.send("PUT /v1/kv/a HTTP/1.0\r\nContent-Length: 1\r\nExpect: 100-continue\r\n\r\n1")
                    .read()
                    .is(201);
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void keepsAConnectionOpenUntilConnectionClose() {
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HttpTestServer.request("GET", "/v1/kv/a", new byte[0]))
                    .read()
                    .is(404);
            client.send(HttpTestServer.request("GET", "/v1/kv/a", new byte[0], "Connection: close"))
                    .read()
                    .is(404);
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void ignoresUpgrades() {
        SERVER.get("/v1/kv/a", "Connection: Upgrade", "Upgrade: websocket", "Sec-WebSocket-Version: 13")
                .is(404);
        SERVER.get("/v1/kv/a", "Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c", "HTTP2-Settings: AA")
                .is(404);
    }
}
