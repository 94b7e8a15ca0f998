package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.http.service.RequestFieldParser;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests counters, expiry and the parsing of durations. */
class CounterAndTtlTest {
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
    void incrementReturnsTheNewValue() {
        SERVER.post("/v1/kv/n?increment=5").is(201).hasBody("5").has("content-type", "text/plain; charset=utf-8");
        SERVER.post("/v1/kv/n?increment=-7").is(200).hasBody("-2").has("trivet-version", "2");
        SERVER.post("/v1/kv/n?increment").is(200).hasBody("-1");
        SERVER.get("/v1/kv/n").hasBody("-1");
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/kv/n/increment, n, 1",
        "/v1/kv/n/increment?by=3, n, 3",
        "/v1/kv/n%2Fm/increment?by=3, n%2Fm, 3",
        "/v1/kv/n/increment?increment=4, n/increment, 4",
        "/v1/kv/n/m/increment?increment=4, n/m/increment, 4",
        "/v1/kv/increment/increment, increment, 1",
    })
    void theShortFormIsForKeysWithoutASlash(String path, String key, String value) {
        SERVER.post(path).is(201).hasBody(value);
        SERVER.get("/v1/kv/" + key).hasBody(value);
        assertEquals(1, SERVER.workers.states.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/kv/n",
                "/v1/kv/n?increment=x",
                "/v1/kv/n?increment=1.5",
                "/v1/kv/n?increment=9223372036854775808",
                "/v1/kv/n?increment=%D9%A1",
                "/v1/kv/n?increment=1&touch&ttl=1s",
                "/v1/kv/n?increment=1&max=x",
                "/v1/kv/n?touch&ttl=1s&max=1",
                "/v1/kv/n?touch",
                "/v1/kv/n?touch&ttl=0s",
                "/v1/kv/n/increment?by=x",
                "/v1/kv/n/m/increment",
                "/v1/kv/n?increment=1&acks=none",
            })
    void rejectsInvalidParameters(String path) {
        assertEquals(400, SERVER.post(path).status());
        assertTrue(SERVER.workers.states.isEmpty());
    }

    @Test
    void incrementFailsOnTextAndOverflow() {
        SERVER.put("/v1/kv/n", "five").is(201);
        SERVER.post("/v1/kv/n?increment=1").problem(409, "not-a-number").has("trivet-version", "1");
        SERVER.put("/v1/kv/n", "9223372036854775807").is(200);
        SERVER.post("/v1/kv/n?increment=1").problem(409, "not-a-number");
        SERVER.get("/v1/kv/n").hasBody("9223372036854775807");
    }

    @Test
    void aCounterWithATtlAndAMaximumLimitsARate() {
        String limited = "/v1/kv/n?increment=2&ttl=1h&max=4";
        SERVER.post(limited).is(201).hasBody("2");
        SERVER.workers.clockAhead.set(1_800_000);
        SERVER.post(limited).is(200).hasBody("4");

        RawHttpResponse refused = SERVER.post(limited).problem(409, "limit-exceeded");
        assertEquals(1_800, Integer.parseInt(refused.header("retry-after").orElseThrow()), 60);
        SERVER.post("/v1/kv/n/increment?by=-1&max=1").is(200).hasBody("3");
        SERVER.post("/v1/kv/new?increment=2&max=1")
                .problem(409, "limit-exceeded")
                .hasNo("retry-after");
        SERVER.workers.clockAhead.set(3_600_001);
        SERVER.post(limited).is(201).hasBody("2");
    }

    @Test
    void aMinimumStopsOnlyIncrementsThatLowerTheCounter() {
        SERVER.post("/v1/kv/n?increment=-1&min=0").problem(409, "limit-exceeded");
        SERVER.post("/v1/kv/n?increment=3&min=10").is(201).hasBody("3");
        SERVER.post("/v1/kv/n/increment?by=-4&min=0").problem(409, "limit-exceeded");
        SERVER.post("/v1/kv/n?increment=-3&min=0").is(200).hasBody("0");
        SERVER.post("/v1/kv/n?touch&ttl=1s&min=0").is(400);
    }

    @Test
    void aMinimumAboveTheMaximumIsRejected() {
        String body = "{'operations':[{'op':'increment','key':'n','min':2,'max':1}]}".replace('\'', '"');

        SERVER.post("/v1/kv/n?increment=1&min=2&max=1").problem(400, "malformed-parameter");
        SERVER.call("POST", "/v1/txn", body).is(400);
        SERVER.call("POST", "/v1/batch", body).is(400);
        SERVER.post("/v1/kv/n?increment=1&min=1&max=1").is(201);
    }

    @Test
    void rejectsAnUnexpectedBody() {
        SERVER.call("POST", "/v1/kv/n?increment=1", "5").problem(400, "malformed-content");
        SERVER.call("DELETE", "/v1/kv/n", "5").problem(400, "malformed-content");
        SERVER.call("GET", "/v1/kv/n", "5").problem(400, "malformed-content");
    }

    @Test
    void aValueExpiresAfterItsTtl() {
        SERVER.put("/v1/kv/a?ttl=60s", "1").is(201);
        Instant expiry = Instant.parse(SERVER.get("/v1/kv/a").is(200).headers().get("trivet-expires-at"));
        assertTrue(Math.abs(expiry.toEpochMilli() - System.currentTimeMillis() - 60_000) < 30_000);
        SERVER.workers.clockAhead.set(61_000);
        SERVER.get("/v1/kv/a").is(404);
        SERVER.get("/v1/kv/a?consistency=local").is(404);
        assertEquals(0, SERVER.get("/v1/kv").json().getJsonArray("keys").size());
    }

    @Test
    void putClearsTheTtlAndIncrementKeepsIt() {
        SERVER.put("/v1/kv/a?ttl=60s", "1").is(201);
        SERVER.post("/v1/kv/a?increment=1").is(200);
        assertTrue(SERVER.get("/v1/kv/a").header("trivet-expires-at").isPresent());
        SERVER.put("/v1/kv/a", "1").is(200);
        SERVER.get("/v1/kv/a").hasNo("trivet-expires-at");
    }

    @Test
    void touchExtendsTheTtl() {
        SERVER.put("/v1/kv/a?ttl=60s", "1").is(201);
        SERVER.post("/v1/kv/a?touch&ttl=2h").is(200).has("trivet-version", "2");
        SERVER.workers.clockAhead.set(3_600_000);
        SERVER.get("/v1/kv/a").is(200).hasBody("1");
        SERVER.post("/v1/kv/b?touch&ttl=2h").problem(404, "no-such-key");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"60", "60 s", "-1s", "1.5s", "0s", "s", "", "1w", "1S", "36501d", "999999999999999d", "%2B1s"})
    void anInvalidTtlStoresNothing(String ttl) {
        SERVER.put("/v1/kv/a?ttl=" + ttl.replace(" ", "%20"), "1").problem(400, "malformed-parameter");
        assertTrue(SERVER.workers.states.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"1ms", "1s", "1m", "1h", "1d", "36500d"})
    void acceptsEveryUnit(String ttl) {
        SERVER.put("/v1/kv/a?ttl=" + ttl, "1").is(201);
    }

    @Test
    void thePartsOfADurationAddUp() {
        assertEquals(5_400_005, RequestFieldParser.ttlMillis("1h30m5ms"));
        SERVER.put("/v1/kv/a?ttl=1h30m", "1").is(201);
        SERVER.put("/v1/kv/a?ttl=1h30", "1").problem(400, "malformed-parameter");
        SERVER.put("/v1/kv/a?ttl=1h-30m", "1").problem(400, "malformed-parameter");
        SERVER.put("/v1/kv/a?ttl=36500d1ms", "1").problem(400, "malformed-parameter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"99ms", "31s", "1", "1m", "x"})
    void timeoutsHaveBounds(String timeout) {
        SERVER.put("/v1/kv/a?timeout=" + timeout, "1").problem(400, "malformed-parameter");
        String detail = SERVER.get("/v1/kv/a?timeout=" + timeout)
                .problem(400, "malformed-parameter")
                .json()
                .getString("detail");
        assertTrue(detail.contains("such as 2s, between 100ms and 30s"), detail);
    }
}
