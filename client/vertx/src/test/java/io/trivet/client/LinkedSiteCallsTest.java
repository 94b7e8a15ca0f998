package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.api.CausalSession;
import io.trivet.api.ConditionFailedException;
import io.trivet.api.Consistency;
import io.trivet.api.NotAtHomeException;
import io.trivet.api.NotDoneException;
import io.trivet.api.ReadOptions;
import io.trivet.api.WriteOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkedSiteCallsTest extends ScriptedClientFixture {
    private static final List<String> HOME_URLS = List.of("https://eu.example:8000");
    private static final JsonObject NOT_AT_HOME =
            ScriptedNode.problemJson(421, "not-at-home").put("home", "eu").put("home_urls", HOME_URLS);

    private final CausalSession session = new CausalSession();
    private final ReadOptions read = new ReadOptions(new ReadOptions().setSession(session));
    private final WriteOptions write = new WriteOptions(new WriteOptions().setSession(session));

    private static Handler<HttpServerRequest> withToken(String token, Handler<HttpServerRequest> answer) {
        return request -> {
            request.response().putHeader("Trivet-Session", token).putHeader("Trivet-Replica", "w1");
            answer.handle(request);
        };
    }

    private static void assertNamesHome(Throwable failure) {
        NotAtHomeException refusal = assertInstanceOf(NotAtHomeException.class, failure);
        assertEquals("eu", refusal.home());
        assertEquals(HOME_URLS, refusal.homeUrls());
    }

    private static NotDoneException failureOf(Future<?> call) {
        return assertThrows(NotDoneException.class, call::await);
    }

    @Test
    void namesTheHomeWithoutARetry() {
        ScriptedNode node = node(ScriptedNode.status(421, NOT_AT_HOME.encode()));
        TrivetClient client = clientOf(node);
        assertNamesHome(failureOf(client.put("a", "1")));
        assertNamesHome(failureOf(client.transaction().delete("a").commit()));
        assertNamesHome(failureOf(client.lock("a").acquire(Duration.ofMinutes(1))));
        assertEquals(3, node.calls.size());
    }

    @Test
    void namesTheHomeInABatchAfterALostResponse() {
        String results = "{\"results\":[{\"status\":421,\"problem\":" + NOT_AT_HOME + "}]}";
        Batch batch = clientOf(node(ScriptedNode.DISCONNECT, ScriptedNode.status(200, results)))
                .batch();
        batch.delete("a");
        assertNamesHome(batch.execute().await().get(0));
    }

    @Test
    void aMissingHomeIsCertainAfterALostResponse() {
        TrivetClient client = clientOf(node(ScriptedNode.DISCONNECT, ScriptedNode.problem(409, "needs-home")));
        assertEquals("needs-home", failureOf(client.increment("a", 1)).type());
    }

    @Test
    void carriesTheSessionThroughEveryKindOfAnswer() {
        ScriptedNode node = node(
                withToken("eu.1:4", ScriptedNode.sum(1, "w1")),
                ScriptedNode.problem(503, "site-behind"),
                withToken("us.1:7", ScriptedNode.problem(404, "no-such-key")),
                withToken("us.1:8", ScriptedNode.problem(412, "precondition-failed")),
                withToken("malformed", ScriptedNode.sum(1, "w1")),
                ScriptedNode.sum(2, "w1"));
        TrivetClient client = clientOf(node);
        client.increment("a", 1, write).await();
        assertEquals(Optional.empty(), client.versions("b", read).await());
        assertInstanceOf(ConditionFailedException.class, failureOf(client.delete("a", write)));
        assertEquals(2, client.increment("a", 1, write).await());
        assertEquals(List.of("new", "eu.1:4", "us.1:7", "us.1:8"), node.distinct("Trivet-Session"));
        assertEquals("us.1:8", session.export());
    }

    @Test
    void keepsTheTokensOfConcurrentCalls() {
        session.advance("new", "eu.1:4");
        session.advance("eu.1:4", "eu.1:6");
        session.advance("eu.1:4", "eu.1:5");
        session.advance("eu.1:4", "us.1:2");
        assertEquals("eu.1:6~us.1:2", session.export());
        assertEquals("eu.1:6,us.1:2", CausalSession.parse(session.export()).header());
    }

    @Test
    void rejectsAMalformedSession() {
        for (String text : List.of("", "eu:1", "eu.1:-1", "eu.1:1\r\nHost: x", "eu.1:1~".repeat(16) + "eu.1:1")) {
            assertThrows(IllegalArgumentException.class, () -> CausalSession.parse(text), text);
        }
    }

    @Test
    void rejectsASessionThatItCannotHonour() {
        TrivetClient client = clientOf(node(ScriptedNode.SILENCE));
        assertThrows(IllegalArgumentException.class, () -> client.batch().delete("a", write));
        assertThrows(IllegalArgumentException.class, () -> client.transaction().put("a", "1", write));
        assertThrows(
                IllegalArgumentException.class,
                () -> client.transaction().delete("a").commit(write));
        read.setConsistency(Consistency.LOCAL).setWorker("w1");
        assertThrows(IllegalArgumentException.class, () -> client.get("a", read));
    }
}
