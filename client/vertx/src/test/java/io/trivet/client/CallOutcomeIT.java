package io.trivet.client;

import static io.trivet.client.ScriptedNode.DISCONNECT;
import static io.trivet.client.ScriptedNode.SILENCE;
import static io.trivet.client.ScriptedNode.problem;
import static io.trivet.client.ScriptedNode.status;
import static io.trivet.client.ScriptedNode.sum;
import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallOutcomeIT extends ScriptedClientFixture {
    private static final String KEY = "Idempotency-Key";

    private static Handler<HttpServerRequest> answer(String text) {
        String[] parts = text.split(" ");
        if (parts.length == 1) {
            return DISCONNECT;
        }
        int status = Integer.parseInt(parts[0]);
        return parts[1].equals("proxy") ? status(status, "<html>") : problem(status, parts[1]);
    }

    @ParameterizedTest
    @CsvSource({
        "503 unavailable, 401 unauthenticated, NotDoneException",
        "503 overloaded, 404 proxy, NotDoneException",
        "503 overloaded, 200 proxy, OutcomeUnknownException",
        "503 proxy, 401 unauthenticated, OutcomeUnknownException",
        "500 internal-error, 403 key-not-allowed, OutcomeUnknownException",
        "504 outcome-unknown, 400 idempotency-key-too-old, OutcomeUnknownException",
        "disconnect, 400 idempotency-key-from-the-future, OutcomeUnknownException",
        "disconnect, 412 precondition-failed, ConditionFailedException",
        "504 outcome-unknown, 409 not-a-number, NotDoneException",
        "504 outcome-unknown, 422 idempotency-key-reused, NotDoneException"
    })
    void theOutcomeDependsOnAllAttempts(String first, String second, String outcome) {
        ScriptedNode node = node(answer(first), answer(second));
        assertEquals(
                outcome,
                assertThrows(TrivetException.class, clientOf(node).increment("a", 1)::await)
                        .getClass()
                        .getSimpleName());
        assertEquals(1, node.distinct(KEY).size());
    }

    @Test
    void retriesWithTheSameIdempotencyKey() {
        ScriptedNode node = node(DISCONNECT, problem(504, "outcome-unknown"), status(502, ""), sum(7, "w1"));
        assertEquals(7, clientOf(node).increment("a", 1).await());
        assertEquals(
                List.of(7),
                node.distinct(KEY).stream()
                        .map(key -> UUID.fromString(key).version())
                        .toList());
    }

    @Test
    void adoptsTheClockOfTheCluster() {
        ScriptedNode node = node(request -> {
            request.response().putHeader("Date", "Sat, 01 Jan 2000 00:00:00 GMT");
            boolean ahead =
                    timeOfKey(request) > Instant.parse("2000-01-01T00:01:00Z").toEpochMilli();
            (ahead ? problem(400, "idempotency-key-from-the-future") : sum(1, "w1")).handle(request);
        });
        assertEquals(1, clientOf(node).increment("a", 1).await());
    }

    private static long timeOfKey(HttpServerRequest request) {
        return UUID.fromString(request.getHeader(KEY)).getMostSignificantBits() >>> 16;
    }

    /** The second case is a client with a slow clock. */
    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void followsAKeyThatIsAheadOnlyForOneCall(int nodeAheadSeconds) {
        options.setLoadBalancer(true);
        Instant date = Instant.now().plusSeconds(nodeAheadSeconds).truncatedTo(ChronoUnit.SECONDS);
        long newest = date.toEpochMilli() + 300_000;
        String tooOld = ScriptedNode.problemJson(400, "idempotency-key-too-old")
                .put("newest_time_ms", newest)
                .encode();
        ScriptedNode node = node(
                request -> {
                    request.response().putHeader("Date", RFC_1123_DATE_TIME.format(date.atOffset(ZoneOffset.UTC)));
                    status(400, tooOld).handle(request);
                },
                sum(1, "w1"));
        TrivetClient client = clientOf(node);
        client.increment("ahead", 1).await();
        client.increment("other", 1).await();

        assertTrue(timeOfKey(node.calls.get(1)) > newest);
        long other = timeOfKey(node.calls.get(2));
        assertTrue(date.toEpochMilli() <= other && other < newest, "Other keys get the node's time.");
    }

    @Test
    void keepsTheKeyWhileAnAttemptIsOpen() {
        options.setLoadBalancer(true);
        ScriptedNode node = node(SILENCE, problem(400, "idempotency-key-too-old"));
        TrivetClient client = clientOf(node);
        UUID key = assertThrows(OutcomeUnknownException.class, client.increment("a", 1)::await)
                .idempotencyKey()
                .orElseThrow();
        assertThrows(
                OutcomeUnknownException.class,
                client.increment("a", 1, new WriteOptions().setIdempotencyKey(key))::await);
        assertEquals(List.of(key.toString()), node.distinct(KEY));
    }

    @Test
    void aQueuedWriteTimesOutAsNotDoneAndIsNeverSent() {
        options.setMaxConnections(1);
        ScriptedNode node = node(SILENCE, sum(2, "w1"));
        TrivetClient client = clientOf(node);
        client.increment("a", 1);
        awaitThat(() -> !node.calls.isEmpty());
        NotDoneException failure = assertThrows(
                NotDoneException.class,
                client.increment("queued", 1, new WriteOptions().setTimeout(Duration.ofMillis(100)))::await);
        assertEquals("unreachable", failure.type());
        sum(1, "w1").handle(node.calls.get(0));
        assertEquals(2, client.increment("a", 1).await());
        assertTrue(node.calls.stream().allMatch(call -> call.path().equals("/v1/kv/a")));
    }

    @Test
    void listsEveryNodeThatFailed() {
        options.addAddress("http://127.0.0.1:1").setTimeout(Duration.ofMillis(400));
        ScriptedNode node = node(problem(503, "unavailable"));
        TrivetClient client = clientOf(node);
        awaitThat(() -> {
            String message =
                    assertThrows(NotDoneException.class, client.get("a")::await).getMessage();
            return message.contains(node.url() + " (Because of unavailable)")
                    && message.contains("127.0.0.1:1 (Connection refused");
        });
    }

    @Test
    void boundsCallsAndFailsThemWhenItCloses() {
        options.setMaxPendingCalls(2).setMaxPendingBytes(1_000);
        ScriptedNode node = node(SILENCE);
        TrivetClient client = clientOf(node);
        Future<?> write = client.put("a", "v".repeat(600));
        awaitThat(() -> !node.calls.isEmpty());
        assertNotDone("client-overloaded", client.put("a", "v".repeat(600)));
        Future<?> read = client.get("a");
        assertNotDone("client-overloaded", client.get("a"));
        client.close().await();
        assertThrows(OutcomeUnknownException.class, write::await);
        assertNotDone("closed", read);
        assertNotDone("closed", client.put("a", "1"));
    }

    @Test
    void boundsResponses() {
        options.setMaxResponseBytes(20_000);
        assertNotDone(
                "response-too-large",
                clientOf(node(status(200, "v".repeat(100_000)))).get("a"));
    }

    @Test
    void asksForTheTokenOfEachCall() {
        AtomicReference<Future<String>> token = new AtomicReference<>();
        options.setTokenSupplier(token::get);
        ScriptedNode node = node(sum(1, "w1"));
        TrivetClient client = clientOf(node);
        for (String value : List.of("old", "new")) {
            token.set(Future.succeededFuture(value));
            client.increment("a", 1).await();
        }
        for (Future<String> bad : List.<Future<String>>of(
                Future.failedFuture("no"), Future.succeededFuture("a\nb"), Future.future(never -> {}))) {
            token.set(bad);
            assertNotDone("no-token", client.delete("a", new WriteOptions().setTimeout(Duration.ofMillis(100))));
        }
        assertEquals(List.of("Bearer old", "Bearer new"), node.distinct("Authorization"));
    }

    private static void assertNotDone(String type, Future<?> call) {
        assertEquals(type, assertThrows(NotDoneException.class, call::await).type());
    }
}
