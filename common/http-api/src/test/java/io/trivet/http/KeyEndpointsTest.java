package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests storing, reading and deleting single keys. */
class KeyEndpointsTest {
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
    void aValueComesBackAsItWasStored() {
        RawHttpResponse put = SERVER.put("/v1/kv/a", "hello", "Content-Type: text/x-greeting; lang=en");
        put.is(201)
                .has("trivet-version", "1")
                .has("trivet-replica", replicaOf("a"))
                .hasBody("");
        RawHttpResponse get = SERVER.get("/v1/kv/a");
        get.is(200)
                .hasBody("hello")
                .has("content-type", "text/x-greeting; lang=en")
                .has("etag", put.etag());
        get.has("trivet-version", "1").has("trivet-clock", "{\"local\":1}").has("trivet-consistency", "linearizable");
        assertTrue(get.header("last-modified").isPresent());
        get.hasNo("trivet-expires-at");
    }

    private static String replicaOf(String key) {
        return SERVER.get("/v1/mapping?key=" + key).json().getString("preferred_leader");
    }

    @Test
    void replacingMakesANewVersionAndANewEtag() {
        String first = SERVER.put("/v1/kv/a", "1").is(201).etag();
        RawHttpResponse second = SERVER.put("/v1/kv/a", "2").is(200).has("trivet-version", "2");
        assertNotEquals(first, second.etag());
        SERVER.get("/v1/kv/a").hasBody("2");
    }

    @Test
    void theDefaultTypeIsOctetStream() {
        SERVER.put("/v1/kv/a", "1").is(201);
        SERVER.get("/v1/kv/a").has("content-type", "application/octet-stream");
    }

    @Test
    void formsAreStoredLikeAnythingElse() {
        SERVER.put("/v1/kv/a", "b=c&d=%20", "Content-Type: application/x-www-form-urlencoded")
                .is(201);
        SERVER.get("/v1/kv/a").hasBody("b=c&d=%20");
    }

    @Test
    void emptyValuesAreValues() {
        SERVER.put("/v1/kv/a", "").is(201);
        SERVER.get("/v1/kv/a").is(200).hasBody("").has("content-length", "0");
    }

    @Test
    void headIsGetWithoutTheBytes() {
        SERVER.put("/v1/kv/a", "hello", "Content-Type: text/plain").is(201);
        RawHttpResponse head = SERVER.head("/v1/kv/a");
        RawHttpResponse get = SERVER.get("/v1/kv/a");
        get.headers().remove("trivet-operation");
        head.headers().remove("trivet-operation");
        head.headers().put("date", get.headers().get("date"));
        assertEquals(get.headers(), head.headers());
        SERVER.head("/v1/kv/b").is(404).has("content-type", "application/problem+json");
    }

    @Test
    void deletesAKey() {
        SERVER.put("/v1/kv/a", "1").is(201);
        SERVER.delete("/v1/kv/a").is(204).hasNo("content-length").hasNo("etag");
        SERVER.get("/v1/kv/a").problem(404, "no-such-key");
        SERVER.delete("/v1/kv/a").problem(404, "no-such-key");
        SERVER.put("/v1/kv/a", "2").is(201).has("trivet-version", "1");
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/kv/a/b, a/b",
        "/v1/kv//a//b/, /a//b/",
        "/v1/kv/a%2Fb, a/b",
        "/v1/kv/../../health/live, ../../health/live",
        "/v1/kv/./a, ./a",
        "/v1/kv/a+b, a+b",
        "/v1/kv/a%2Bb, a+b",
        "/v1/kv/a%252Bb, a%2Bb",
        "/v1/kv/%E2%82%AC, €",
        "/v1/kv/a:b@c;d=e!$&'()*|^, a:b@c;d=e!$&'()*|^",
        "/v1/kv/a%3Fb%23c, a?b#c",
        "/v1/kv/%F0%9F%98%80, 😀",
        "/v1/kv/increment, increment",
    })
    void keysAreThePathDecodedOnce(String path, String key) {
        SERVER.put(path, "1").is(201);
        assertEquals(
                key,
                SERVER.get("/v1/kv")
                        .json()
                        .getJsonArray("keys")
                        .getJsonObject(0)
                        .getString("key"));
        SERVER.get(path).is(200);
        SERVER.delete(path).is(204);
    }

    @Test
    void zeroBytesAndLineEndsMayBeInKeys() {
        SERVER.put("/v1/kv/a%00%0Ab", "1").is(201);
        assertEquals(
                "a\0\nb",
                SERVER.get("/v1/kv")
                        .json()
                        .getJsonArray("keys")
                        .getJsonObject(0)
                        .getString("key"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/kv/",
                "/v1/kv/%",
                "/v1/kv/%4",
                "/v1/kv/%zz",
                "/v1/kv/a%2",
                "/v1/kv/%FF",
                "/v1/kv/%C0%AF",
                "/v1/kv/%ED%A0%80",
                "/v1/kv/%F4%90%80%80",
                "/v1/kv/%E2%82",
            })
    void rejectsMalformedKeys(String path) {
        int before = SERVER.workers.sends.get();
        SERVER.put(path, "1").problem(400, "malformed-key");
        SERVER.get(path).problem(400, "malformed-key");
        assertEquals(before, SERVER.workers.sends.get());
    }

    @Test
    void keysHave1024BytesAtMost() {
        SERVER.put("/v1/kv/" + "%E2%82%AC".repeat(341) + "x", "1").is(201);
        SERVER.put("/v1/kv/" + "a".repeat(1024), "1").is(201);
        SERVER.put("/v1/kv/" + "%61".repeat(1025), "1").problem(400, "malformed-key");
    }

    @Test
    void unknownParametersAreRefused() {
        SERVER.put("/v1/kv/a?tll=60s", "1").problem(400, "unknown-parameter");
        SERVER.put("/v1/kv/a?ttl=60s&ttl=61s", "1").problem(400, "malformed-parameter");
        SERVER.put("/v1/kv/a?ttl=%zz", "1").problem(400, "malformed-parameter");
        SERVER.get("/v1/kv/a?ttl=60s").problem(400, "unknown-parameter");
        assertTrue(SERVER.workers.states.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "a/b c", "a/", "/b", "a/b;=", "a/b; c=\"d", "a/b, c/d", "t\u00e9xt/plain"})
    void rejectsMalformedContentTypes(String type) {
        SERVER.put("/v1/kv/a", "1", "Content-Type: " + type).problem(400, "malformed-header");
    }

    @Test
    void everyResponseHasSecurityHeaders() {
        SERVER.put("/v1/kv/a", "<script>", "Content-Type: text/html").is(201);
        for (RawHttpResponse response : new RawHttpResponse[] {
            SERVER.get("/v1/kv/a"),
            SERVER.get("/v1/kv/b"),
            SERVER.get("/nothing"),
            SERVER.get("/health/live"),
            SERVER.call("PATCH", "/v1/kv/a", "")
        }) {
            response.has("x-content-type-options", "nosniff");
            response.has("content-security-policy", "sandbox; default-src 'none'");
            response.has("cache-control", response.header("etag").isPresent() ? "no-cache" : "no-store");
            assertTrue(response.header("date").isPresent());
        }
    }

    @Test
    void listsTheAllowedMethods() {
        SERVER.call("PATCH", "/v1/kv/a", "")
                .problem(405, "method-not-allowed")
                .has("allow", "DELETE, GET, HEAD, OPTIONS, POST, PUT");
        SERVER.call("BREW", "/v1/cluster", "")
                .problem(405, "method-not-allowed")
                .has("allow", "GET, HEAD, OPTIONS");
        SERVER.call("OPTIONS", "/v1/kv/a", "").is(204).has("allow", "DELETE, GET, HEAD, OPTIONS, POST, PUT");
        SERVER.call("OPTIONS", "*", "").is(204);
        SERVER.get("/v1/kvs").problem(404, "no-such-path");
    }
}
