package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.data.Bytes;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the router of vertx-web neither changes a request nor answers it with an error page of its own. */
class ApiRouterTest {
    /** Keeps a request off the fast path. */
    private static final String ROUTED = "Content-Encoding: identity";

    private static final HttpTestServer SERVER = new HttpTestServer();

    @BeforeEach
    void reset() {
        SERVER.reset();
    }

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @ParameterizedTest
    @CsvSource({"a//b, a//b", "../a, ../a", "a/./b/.., a/./b/..", "a/, a/", "/, /", "%2F%252F, /%2F", "a+b;c, a+b;c"})
    void keysArriveUnchanged(String raw, String key) {
        SERVER.put("/v1/kv/" + raw, "1", ROUTED).is(201);

        assertEquals(Set.of(Bytes.utf8(key)), SERVER.workers.states.keySet());
        assertEquals(0, SERVER.metric("http.fast"));
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/kv/%zz, 400, malformed-key",
        "/v1/kv/a%, 400, malformed-key",
        "/v1/kv/a?timeout=%zz, 400, malformed-parameter",
        "/%zz, 404, no-such-path",
        "/v1/cluster/, 404, no-such-path",
        "//v1/cluster, 404, no-such-path",
        "/v1/%63luster, 404, no-such-path",
        "/x/../v1/cluster, 404, no-such-path",
        "/v1/workers/w1/, 404, no-such-path",
        "http://localhost?/v1/kv/a, 404, no-such-path",
        "*, 404, no-such-path"
    })
    void oddTargetsGetAProblem(String target, int status, String problem) {
        SERVER.get(target, ROUTED).problem(status, problem);
    }

    /** The parser of Vert.x rejects these hosts, or throws an error. */
    @ParameterizedTest
    @ValueSource(strings = {"[::1:1:1:1:1:1:1:1:1]", "[1:1]"})
    void onlyTheAccessGuardJudgesTheHost(String host) {
        SERVER.get("/health/live", "Host: " + host).is(200);
    }

    @Test
    void allowNamesTheMethodsOfAllRoutesThatMatch() {
        SERVER.delete("/api/kv/workers")
                .problem(405, "method-not-allowed")
                .has("allow", "GET, HEAD, OPTIONS, POST, PUT");
    }

    @Test
    void aLongPollIsRoutedEvenIfItsParameterIsEscaped() {
        SERVER.get("/v1/kv/a?%77ait=100ms").is(404);

        assertEquals(0, SERVER.metric("http.fast"));
    }
}
