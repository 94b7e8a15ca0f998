package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.HttpApiSettings.Sizes;
import io.trivet.http.backend.HttpApiSettings.Timeouts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests request bodies that are too long, truncated, slow, chunked or encoded. */
class RequestBodyIT {
    private static final int MAX = 200_000;
    private static final HttpApiSettings SETTINGS = TestSettings.with(new Sizes(MAX, MAX, MAX, 16 << 10, 16 << 10));
    private static final HttpTestServer SERVER = new HttpTestServer(SETTINGS);
    /** For tests that wait for a timeout. */
    private static final HttpTestServer SHORT_TIMEOUTS = new HttpTestServer(new HttpApiSettings(
            SETTINGS.sizes(), SETTINGS.capacity(), new Timeouts(5_000, 300, 300, 60_000), SETTINGS.access()));

    private static final String HEAD = "PUT /v1/kv/a HTTP/1.1\r\nHost: localhost\r\n";

    @AfterAll
    static void close() {
        SERVER.close();
        SHORT_TIMEOUTS.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
        SHORT_TIMEOUTS.reset();
    }

    private static void assertNothingStored() {
        assertTrue(SERVER.workers.states.isEmpty() && SHORT_TIMEOUTS.workers.states.isEmpty());
        SERVER.get("/v1/kv/a").is(404);
    }

    @Test
    void enforcesTheExactValueSizeLimit() {
        SERVER.put("/v1/kv/a", "x".repeat(MAX)).is(201);
        assertEquals(MAX, SERVER.get("/v1/kv/a").body().length);
        SERVER.put("/v1/kv/a", "x".repeat(MAX + 1))
                .problem(413, "content-too-large")
                .has("connection", "close");
        assertEquals(MAX, SERVER.get("/v1/kv/a").body().length);
    }

    @Test
    void rejectsAnOversizedBodyBeforeReadingIt() {
        try (RawHttpClient client = SHORT_TIMEOUTS.connect()) {
            client.send(HEAD + "Content-Length: 1000000000000\r\n\r\n").read().problem(413, "content-too-large");
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void theSenderOfAnOversizedBodyReceivesTheError() {
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HEAD + "Content-Length: 3000000\r\n\r\n").send(new byte[3_000_000]);
            client.read().problem(413, "content-too-large");
            assertTrue(client.isClosedByServer());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 10\r\n\r\n12345", "Transfer-Encoding: chunked\r\n\r\n5\r\n12345\r\n"})
    void aTruncatedBodyChangesNothing(String rest) {
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HEAD + rest).finish();
            assertTrue(
                    client.readAny().filter(response -> response.status() < 400).isEmpty());
        }
        assertNothingStored();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 10\r\n\r\n12345",
                "Content-Length: 10\r\n\r\n",
                "Transfer-Encoding: chunked\r\n\r\n"
            })
    void aMissingBodyTimesOut(String rest) {
        try (RawHttpClient client = SHORT_TIMEOUTS.connect()) {
            client.send(HEAD + rest).read().problem(408, "content-too-slow");
            assertTrue(client.isClosedByServer());
        }
        assertNothingStored();
    }

    @Test
    void reassemblesAChunkedBody() {
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HEAD + "Transfer-Encoding: chunked\r\n\r\n5;x=y\r\nhello\r\n")
                    .send("6\r\n world\r\n0\r\nT: 1\r\n\r\n");
            client.read().is(201);
        }
        SERVER.get("/v1/kv/a").hasBody("hello world");
    }

    @Test
    void chunksAreBounded() {
        String chunk = Integer.toHexString(MAX / 2) + "\r\n" + "x".repeat(MAX / 2) + "\r\n";
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HEAD + "Transfer-Encoding: chunked\r\n\r\n" + chunk + chunk + "0\r\n\r\n")
                    .read()
                    .is(201);
            client.send(HEAD + "Transfer-Encoding: chunked\r\n\r\n" + chunk + chunk + "1\r\nx\r\n0\r\n\r\n");
            client.read().problem(413, "content-too-large");
            assertTrue(client.isClosedByServer());
        }
        SERVER.get("/v1/kv/a").has("trivet-version", "1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Transfer-Encoding: chunked\r\n\r\nxyz\r\nhello\r\n0\r\n\r\n",
                "Transfer-Encoding: chunked\r\n\r\n-5\r\nhello\r\n0\r\n\r\n",
                "Transfer-Encoding: chunked\r\n\r\nfffffffffffffffff\r\nhello\r\n0\r\n\r\n",
                "Transfer-Encoding: chunked\r\n\r\n5\r\nhelloworld\r\n0\r\n\r\n",
                "Transfer-Encoding: gzip, chunked\r\n\r\n5\r\nhello\r\n0\r\n\r\n",
                "Transfer-Encoding: chunked, gzip\r\n\r\n5\r\nhello\r\n0\r\n\r\n",
                "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n0\r\n\r\n",
                "Transfer-Encoding: gzip\r\n\r\nhello",
                "Transfer-Encoding: chunked\r\nContent-Length: 5\r\n\r\n5\r\nhello\r\n0\r\n\r\n",
                "Content-Length: 5\r\nContent-Length: 6\r\n\r\nhello",
                "Content-Length: -5\r\n\r\nhello",
                "Content-Length: +5\r\n\r\nhello",
                "Content-Length: 5x\r\n\r\nhello",
                "Content-Length: 0x5\r\n\r\nhello",
                "Content-Length: 99999999999999999999\r\n\r\nhello",
                "Content-Length : 5\r\n\r\nhello",
            })
    void rejectsInvalidFramingAndClosesTheConnection(String rest) {
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HEAD + rest);
            client.readAny().ifPresent(response -> assertEquals(400, response.status(), response::text));
            assertTrue(client.isClosedByServer());
        }
        assertNothingStored();
    }

    @Test
    void sends100Continue() {
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HEAD + "Expect: 100-continue\r\nContent-Length: 5\r\n\r\n")
                    .read()
                    .is(100);
            client.send("hello").read().is(201);
            client.send(HEAD + "Expect: 100-Continue\r\nTransfer-Encoding: chunked\r\n\r\n")
                    .read()
                    .is(100);
            client.send("2\r\nho\r\n0\r\n\r\n").read().is(200);
        }
        SERVER.get("/v1/kv/a").hasBody("ho");
    }

    @Test
    void sendsAnErrorInsteadOf100Continue() {
        String expect = "Expect: 100-continue\r\n";
        try (RawHttpClient client = SHORT_TIMEOUTS.connect()) {
            client.send(HEAD + expect + "Content-Length: 200001\r\n\r\n").read().problem(413, "content-too-large");
            assertTrue(client.isClosedByServer());
        }
        try (RawHttpClient client = SHORT_TIMEOUTS.connect()) {
            client.send("PUT /v1/kv/a?x=y HTTP/1.1\r\nHost: localhost\r\n" + expect + "Content-Length: 5\r\n\r\n");
            client.read().problem(400, "unknown-parameter").has("connection", "close");
            assertTrue(client.isClosedByServer());
        }
    }

    @Test
    void rejectsOtherExpectHeaders() {
        SERVER.put("/v1/kv/a", "x", "Expect: miracles").problem(417, "unknown-expectation");
        assertNothingStored();
    }

    @Test
    void rejectsContentEncoding() {
        SERVER.put("/v1/kv/a", "x", "Content-Encoding: gzip")
                .problem(415, "unsupported-content-encoding")
                .has("accept-encoding", "identity");
        SERVER.put("/v1/kv/a", "x", "Content-Encoding: identity, br").problem(415, "unsupported-content-encoding");
        assertNothingStored();
        SERVER.put("/v1/kv/a", "x", "Content-Encoding: identity").is(201);
    }

    @Test
    void keepsTheConnectionAfterASmallRejectedBody() {
        try (RawHttpClient client = SERVER.connect()) {
            byte[] refused = HttpTestServer.request("PUT", "/v1/kv/a?x=y", new byte[60_000]);
            client.send(refused).read().problem(400, "unknown-parameter").hasNo("connection");
            client.send(refused).send(HttpTestServer.request("GET", "/v1/kv/a", new byte[0]));
            client.read().problem(400, "unknown-parameter");
            client.read().problem(404, "no-such-key");
        }
    }

    /** Storing a range as the whole value would lose the rest (RFC 9110, section 14.5). */
    @Test
    void rejectsContentRange() {
        SERVER.put("/v1/kv/a", "abcdef").is(201);
        SERVER.put("/v1/kv/a", "xy", "Content-Range: bytes 0-1/6").problem(400, "malformed-header");
        SERVER.get("/v1/kv/a").hasBody("abcdef");
    }
}
