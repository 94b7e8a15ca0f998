package io.trivet.client;

import static io.trivet.client.ScriptedNode.SILENCE;
import static io.trivet.client.ScriptedNode.sum;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.trivet.api.impl.KeyHash;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeChoiceTest extends ScriptedClientFixture {
    private static JsonObject ledByW2(Object... nodes) {
        return JsonObject.of("nodes", JsonArray.of(nodes), "leaders", JsonArray.of("w2"));
    }

    @Test
    void avoidsAPausedLeaderUntilItAnswersAgain() {
        ScriptedNode seed = node(sum(1, "w2"));
        ScriptedNode leader = node(sum(2, "w2"));
        seed.routing = ledByW2(seed.advertisedAs("w1"), leader.advertisedAs("w2"));
        TrivetClient client = clientOf(seed);
        awaitThat(() -> client.increment("a", 1).await() == 2);
        leader.paused = true;
        leader.calls.clear();
        for (int i = 0; i < 20; i++) {
            assertEquals(1, client.increment("a", 1).await());
        }
        assertTrue(leader.calls.size() < 5, "Calls still go to the paused node.");
        leader.paused = false;
        leader.probes.forEach(probe -> probe.connection().close());
        awaitThat(() -> client.increment("a", 1).await() == 2);
    }

    @Test
    void prefersNodesThatLeadToIdleOnesDuringAFailover() {
        ScriptedNode controller = node(sum(1, "w2"));
        ScriptedNode paused = node(sum(2, "w2"));
        ScriptedNode other = node(sum(3, "w2"));
        controller.routing = JsonObject.of(
                "nodes",
                JsonArray.of(controller.advertisedAs("c1"), paused.advertisedAs("w2"), other.advertisedAs("w3")),
                "leaders",
                JsonArray.of("w2", "w3"));
        paused.paused = true;
        TrivetClient client = clientOf(controller);
        awaitThat(() ->
                IntStream.range(0, 10).allMatch(i -> client.increment("a", 1).await() == 3));
    }

    @Test
    void sendsTheKeysOfAGroupToItsLeader() {
        // The answers name no known worker, so the client learns nothing from them.
        ScriptedNode seed = node(sum(1, "unknown"));
        ScriptedNode leader = node(sum(2, "unknown"));
        JsonArray leaders = JsonArray.of("w1", "w1", "w1", "w1");
        leaders.set(KeyHash.partition("@42".getBytes(StandardCharsets.UTF_8), 4), "w2");
        JsonArray nodes = JsonArray.of(seed.advertisedAs("w1"), leader.advertisedAs("w2"));
        seed.routing = JsonObject.of("nodes", nodes, "leaders", leaders, "groups", true);
        TrivetClient client = clientOf(seed);
        awaitThat(() -> IntStream.range(0, 20)
                .allMatch(i -> client.increment("a/@42/" + i, 1).await() == 2));
    }

    @Test
    void followsTheWorkerThatAnswered() {
        ScriptedNode seed = node(sum(1, "w3"));
        ScriptedNode former = node(sum(2, "w3"));
        ScriptedNode leader = node(sum(3, "w3"));
        seed.routing = ledByW2(former.advertisedAs("w2"), leader.advertisedAs("w3"));
        TrivetClient client = clientOf(seed);
        awaitThat(() ->
                IntStream.range(0, 10).allMatch(i -> client.increment("a", 1).await() == 3));
    }

    @Test
    void sendsNoTokenToAnAddressThatIsAnotherNode() {
        options.setToken("secret");
        ScriptedNode seed = node(sum(1, "w2"));
        ScriptedNode stranger = node(sum(2, "w2"));
        seed.routing = ledByW2(
                stranger.advertisedAs("w2").put("id", "other"),
                seed.advertisedAs("w3").put("url", "http://127.0.0.1:1"));
        TrivetClient client = clientOf(seed);
        awaitThat(() -> {
            assertEquals(1, client.increment("a", 1).await());
            return stranger.probes.size() > 1;
        });
        assertEquals(List.of(), stranger.calls);
        assertNull(stranger.probes.get(0).getHeader("Authorization"));
    }

    @Test
    void usesAnotherConnectionBehindALoadBalancer() {
        options.setLoadBalancer(true);
        ScriptedNode balancer = node(SILENCE, sum(1, "w2"));
        ScriptedNode leader = node(sum(2, "w2"));
        balancer.routing = ledByW2(leader.advertisedAs("w2"));
        TrivetClient client = clientOf(balancer);
        for (int i = 0; i < 20; i++) {
            assertEquals(1, client.increment("a", 1).await());
        }
        assertEquals(List.of(), leader.probes);
    }

    @Test
    void aSlowWriteThatBothConnectionsRefuseIsNotDone() {
        options.setLoadBalancer(true);
        Promise<HttpServerRequest> first = Promise.promise();
        Handler<HttpServerRequest> refuse = ScriptedNode.problem(403, "forbidden");
        ScriptedNode balancer = node(first::complete, second -> {
            first.future().onSuccess(refuse::handle);
            refuse.handle(second);
        });
        assertThrows(NotDoneException.class, clientOf(balancer).increment("a", 1)::await);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 503, unavailable, keep-alive, 2",
        "true, 504, outcome-unknown, keep-alive, 2",
        "true, 503, overloaded, keep-alive, 1",
        "false, 503, unavailable, keep-alive, 1",
        "false, 503, overloaded, close, 2"
    })
    void leavesTheConnectionOfAFailingNode(boolean balanced, int status, String type, String header, int connections) {
        options.setLoadBalancer(balanced);
        ScriptedNode node = node(
                request -> {
                    request.response().putHeader("Connection", header);
                    ScriptedNode.problem(status, type).handle(request);
                },
                ScriptedNode.status(200, "{\"keys\":[]}"));
        clientOf(node).list("").await();
        assertEquals(connections, connectionsOf(node));
    }

    private static long connectionsOf(ScriptedNode node) {
        return node.calls.stream().map(HttpServerRequest::connection).distinct().count();
    }

    @Test
    void replacesAtMostTenConnectionsASecond() {
        options.setLoadBalancer(true).setMaxConnections(1);
        ScriptedNode node = node(ScriptedNode.problem(503, "unavailable"));
        TrivetClient client = clientOf(node);
        long start = System.nanoTime();
        IntStream.range(0, 100).forEach(i -> client.get("a"));
        awaitThat(() -> node.calls.size() >= 100);
        long connections = connectionsOf(node);
        long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
        assertTrue(connections <= 3 + millis / 100, connections + " connections in " + millis + " ms");
    }

    @Test
    void backsOffUnderOverload() {
        options.setTimeout(Duration.ofMillis(600));
        ScriptedNode node = node(ScriptedNode.problem(503, "overloaded"));
        assertThrows(NotDoneException.class, clientOf(node).get("a")::await);
        assertTrue(node.calls.size() <= 5, node.calls.size() + " attempts");
    }

    @Test
    void reportsABackupToSeveralNodes() {
        List<ScriptedNode> nodes = IntStream.range(0, 3)
                .mapToObj(i -> node(ScriptedNode.status(204, "")))
                .toList();
        nodes.forEach(node -> options.addAddress(node.url()));
        TrivetClient.create(vertx, options).admin().reportBackup().await();
        assertTrue(nodes.stream().filter(node -> !node.calls.isEmpty()).count() > 1);
    }
}
