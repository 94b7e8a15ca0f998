package io.trivet.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.SingleWorkerCluster;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnection;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Starts nodes with unusual options and databases. */
class VertxRunIT extends VertxRunFixture {
    private static final int LANES = 2;

    @Test
    void severalStorageThreadsShareTheConnectionsAndTheLimits() throws Exception {
        run("io.trivet.controller.ControllerVerticle", cluster.controller().put("MAP_VOTERS", "w1"));
        run(
                "io.trivet.worker.WorkerVerticle",
                cluster.worker(postgres.access()).put("STORAGE_THREADS", LANES).put("MAX_WATCHERS", 2));
        awaitReady(1);

        // Each new client has a new connection, and the event loops take connections in turn.
        List<Integer> watches = new ArrayList<>();
        for (int i = 1; i <= 2 * (1 + LANES); i++) {
            HttpClient own = HttpClient.newHttpClient();
            HttpRequest increment = toWorker("/v1/kv/plum/increment")
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build();
            assertEquals(
                    i + "", own.send(increment, BodyHandlers.ofString()).body().strip());
            watches.add(startWatch(own));
        }

        assertEquals(List.of(200, 200, 503, 503, 503, 503), watches);
        String metrics = metrics(1);
        for (int lane = 0; lane < LANES; lane++) {
            String sent = "(?sm).*^trivet_rpc_requests_started_total\\{endpoint=\"gateway" + lane + "\"[^}]*} [1-9].*";
            assertTrue(metrics.matches(sent), metrics);
        }
        processes.get(1).destroy();
        assertTrue(processes.get(1).waitFor(30, TimeUnit.SECONDS), "exits on SIGTERM");
        assertFalse(log("w1").contains("ERROR"), this::logs);
    }

    /** Returns the status. A new worker can be not ready for a moment, and then refuses watches for that reason. */
    private int startWatch(HttpClient http) {
        HttpRequest request = toWorker("/v1/watch").build();
        Callable<Optional<Integer>> attempt = () -> {
            HttpResponse<InputStream> response = http.send(request, BodyHandlers.ofInputStream());
            boolean notReady = response.statusCode() == 503
                    && new String(response.body().readAllBytes(), UTF_8).contains("not ready");
            return notReady ? Optional.empty() : Optional.of(response.statusCode());
        };
        return polling().until(attempt, Optional::isPresent).orElseThrow();
    }

    private HttpRequest.Builder toWorker(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.httpPort(1) + path));
    }

    @Test
    void acceptsTheClusterOptionsOfVertx() throws Exception {
        int busPort = SingleWorkerCluster.onFreePorts().ports().stream()
                .filter(port -> !cluster.ports().contains(port))
                .findFirst()
                .orElseThrow();
        run("io.trivet.controller.ControllerVerticle", cluster.controller().put("MAP_VOTERS", "w1"), "-cluster");
        JsonObject overridden = cluster.worker(postgres.access()).put("CLUSTER_HOST", "192.0.2.1");
        run(
                "io.trivet.worker.WorkerVerticle",
                overridden,
                "-cluster",
                "-cluster-host",
                "127.0.0.1",
                "--cluster-port=" + busPort);

        awaitReady(1);
        new Socket("127.0.0.1", busPort).close();
    }

    @Test
    void aWorkerWithTheTablesOfAnotherProgramExitsAndSaysWhatToDo() throws Exception {
        Vertx vertx = Vertx.vertx();
        try {
            PgConnection.connect(vertx, postgres.access().url())
                    .compose(connection -> connection
                            .query("create table node as select 5 as id")
                            .execute())
                    .await(LIMIT.toSeconds(), TimeUnit.SECONDS);
        } finally {
            vertx.close();
        }

        run("io.trivet.worker.WorkerVerticle", cluster.worker(postgres.access()));

        assertTrue(processes.get(0).waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), "exits instead of retrying");
        assertEquals(3, processes.get(0).exitValue(), log("w1"));
        assertTrue(log("w1").contains("Nothing was changed. Give this worker an empty"), log("w1"));
    }
}
