package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.console.ProbeHttpClient.Reply;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProbeHttpClientTest {
    private static boolean isServed(HttpMethod method, int status) {
        return Reply.of(method, status, "").isServed();
    }

    @Test
    void onlyASuccessfulWriteCountsAsServed() {
        assertTrue(isServed(HttpMethod.PUT, 200) && isServed(HttpMethod.PUT, 201));
        List.of(400, 401, 404, 503, 504).forEach(status -> assertFalse(isServed(HttpMethod.PUT, status), "" + status));
    }

    @Test
    void aReadOfAMissingKeyCountsAsServed() {
        assertTrue(isServed(HttpMethod.GET, 200) && isServed(HttpMethod.GET, 404));
        List.of(400, 401, 503).forEach(status -> assertFalse(isServed(HttpMethod.GET, status), "" + status));
    }
}
