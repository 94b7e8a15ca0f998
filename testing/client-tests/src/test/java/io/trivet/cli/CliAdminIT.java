package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Uses scripted responses, because these commands would destroy a cluster that other tests share. */
@Timeout(120)
class CliAdminIT {
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicInteger polls = new AtomicInteger();
    private final HttpServer server = CliRun.RUNTIME
            .vertx()
            .createHttpServer()
            .requestHandler(request -> request.body().onSuccess(body -> respond(request, body.toString())))
            .listen(0, "127.0.0.1")
            .await();

    @AfterEach
    void close() {
        server.close().await();
    }

    private void respond(HttpServerRequest request, String body) {
        HttpServerResponse response = request.response();
        if (request.path().equals("/v1/cluster")) {
            // The first response after the command is still older than it, so its lack of replicas means nothing.
            int version = accepted.get() == 0 ? 1 : polls.incrementAndGet();
            JsonObject worker = JsonObject.of("name", "w4", "number", 4, "replicas", version == 2 ? 9 : 0);
            JsonObject progress = JsonObject.of("moving", 0, "waiting", 0, "unavailable", 0);
            response.end(JsonObject.of(
                            "map_version",
                            version,
                            "progress",
                            progress,
                            "nodes",
                            JsonArray.of(worker, JsonObject.of("name", "w3", "number", 3, "replicas", 7)))
                    .encode());
        } else if (request.path().equals("/v1/leave")) {
            accepted.incrementAndGet();
            response.setStatusCode(204).end();
        } else if (request.path().matches(".*/(drain|rebalance|w3|w4)") || body.contains("the-id")) {
            accepted.incrementAndGet();
            response.setStatusCode(202).end("{\"map_version\":2}");
        } else {
            response.setStatusCode(409)
                    .end(JsonObject.of(
                                    "type",
                                    "urn:trivet:problem:not-confirmed",
                                    "risk",
                                    "Loses data.",
                                    "confirm",
                                    "the-id")
                            .encode());
        }
    }

    private CliRun trivet(String terminals, String input, String line) {
        return CliRun.of(
                "http://127.0.0.1:" + server.actualPort(),
                terminals,
                input.getBytes(StandardCharsets.UTF_8),
                line + " --load-balancer --timeout 30s");
    }

    @Test
    void recoverNeedsAConfirmation() {
        assertTrue(trivet("02", "y\n", "recover w1").exits(5).err().contains("Loses data."));
        trivet("", "recover\n", "recover w1").exits(5);
        trivet("02", "recover\n", "recover w1 --confirm other").exits(5);
        assertEquals(0, accepted.get());
        trivet("02", "recover\n", "recover w1 --wait 0").exits(0);
        trivet("", "", "recover w1 --confirm the-id --wait 0").exits(0);
    }

    @Test
    void removeNeedsAConfirmationIfTheWorkerHasReplicas() {
        assertTrue(trivet("", "", "remove w3").exits(5).err().contains("gives up w3 and its 7 replicas"));
        trivet("", "", "remove w3 --dry-run").exits(0);
        trivet("", "", "remove w9 --yes").exits(3);
        assertEquals(0, accepted.get());
        trivet("", "", "remove w4 --wait 0").exits(0);
        trivet("02", "remove\n", "remove w3 --wait 0").exits(0);
    }

    @Test
    void leaveGoesOnlyToOneNamedNode() {
        String url = "http://127.0.0.1:" + server.actualPort();
        CliRun.of(url, "", new byte[0], "leave").exits(2);
        CliRun.of(url, "", new byte[0], "leave --url " + url + ",http://127.0.0.1:1")
                .exits(2);
        assertTrue(trivet("", "", "leave --url " + url).exits(2).err().contains("--load-balancer must be off"));
        assertEquals(0, accepted.get());
        CliRun.of("http://127.0.0.1:1", "", new byte[0], "leave --timeout 30s --url " + url)
                .exits(0);
        assertEquals(1, accepted.get());
    }

    @Test
    void drainWaitsUntilTheWorkerIsEmpty() {
        trivet("2", "", "drain w4").exits(0);
        assertTrue(polls.get() >= 3);
    }

    @Test
    void aCommandWithoutMovesSaysSo() {
        assertEquals(
                "No partitions are left to move.\n",
                trivet("", "", "rebalance").exits(0).err());
    }

    @Test
    void aLogOfTheProgressEndsWithAllMoves() {
        assertTrue(trivet("", "", "drain w4").exits(0).err().strip().endsWith("Moved 9 of 9 partitions."));
    }
}
