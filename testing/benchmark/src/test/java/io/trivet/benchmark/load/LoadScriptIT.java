package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.trivet.benchmark.plan.DataSet;
import io.trivet.local.tools.Cancellation;
import io.trivet.support.BlockingWait;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the requests that wrk sends, if wrk is installed. Wrong keys would otherwise go unnoticed, because etcd
 * returns status 200 for a missing key.
 */
class LoadScriptIT {
    private static final DataSet DATA = new DataSet(1_000, 10);

    private record Sent(String method, String path, String content) {}

    private static Queue<Sent> sent(String api, int readPercent) {
        Queue<Sent> all = new ConcurrentLinkedQueue<>();
        List<String> arguments =
                List.of(api, Integer.toString(readPercent), "0", DATA.prefix(), "1000", "10", "10", "uniform");
        LoadSample sample = run(arguments, 200, all);
        assertEquals(0, sample.errors());
        assertTrue(sample.operations() > 0);
        assertTrue(sample.latencies().percentileMillis(50) > 0);
        return all;
    }

    private static LoadSample run(List<String> arguments, int status, Queue<Sent> all) {
        assumeTrue(Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "wrk"))));
        Vertx vertx = Vertx.vertx();
        try {
            HttpServer server = BlockingWait.result(
                    "Starting the server",
                    Duration.ofSeconds(10),
                    vertx.createHttpServer()
                            .requestHandler(request -> take(request, status, all))
                            .listen(0, "127.0.0.1"));
            Path script = Path.of("src/main/resources/io/trivet/benchmark/load.lua");
            List<Integer> ports = List.of(server.actualPort());
            return new WrkLoad(script, ports, 2, arguments, 0, new Cancellation()).run(Duration.ofSeconds(1));
        } finally {
            vertx.close();
        }
    }

    private static void take(HttpServerRequest request, int status, Queue<Sent> all) {
        request.body().onSuccess(body -> {
            all.add(new Sent(request.method().name(), request.uri(), body.toString()));
            request.response().setStatusCode(status).end();
        });
    }

    private static String decoded(String text) {
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    }

    private static void assertIsKey(String key) {
        assertEquals(DATA.key(Integer.parseInt(key.substring(DATA.prefix().length()))), key);
    }

    @Test
    void trivetRequestsUsePreloadedKeys() {
        Queue<Sent> all = sent("trivet", 50);
        all.forEach(each -> assertIsKey(each.path.substring("/v1/kv/".length())));
        all.forEach(each -> assertEquals(each.method.equals("PUT") ? 10 : 0, each.content.length()));
        assertTrue(all.stream().map(Sent::method).toList().containsAll(List.of("PUT", "GET")));
    }

    @Test
    void loadWithDeletesAcceptsNoErrorExceptNotFound() {
        List<String> arguments = List.of("trivet", "50", "10", DATA.prefix(), "1000", "50", "2000", "uniform");
        Queue<Sent> all = new ConcurrentLinkedQueue<>();
        assertEquals(0, run(arguments, 404, all).errors());
        assertEquals(0, run(arguments, 503, all).operations());
        all.forEach(each -> assertIsKey(each.path.substring("/v1/kv/".length())));
    }

    @Test
    void skewedRequestsPreferTheSameKeysAsInJava() {
        Set<String> popular = IntStream.range(0, 500)
                .mapToObj(i -> "/v1/kv/" + DATA.key(DATA.skewedNumber(i / 1_000.0)))
                .collect(Collectors.toSet());
        Queue<Sent> all = new ConcurrentLinkedQueue<>();
        while (all.size() < 1_000) {
            assertTrue(run(List.of("trivet", "50", "0", DATA.prefix(), "1000", "10", "10", "skewed"), 200, all)
                            .operations()
                    > 0);
        }
        double hits = all.stream().map(Sent::path).filter(popular::contains).count();
        assertEquals(33, popular.size());
        assertEquals(0.5, hits / all.size(), 0.1);
    }

    @Test
    void consulGetsAreConsistentAndNoPutRepeats() {
        Set<String> flags = new HashSet<>();
        for (Sent each : sent("consul", 50)) {
            String[] keyAndQuery = each.path.substring("/v1/kv/".length()).split("\\?");
            assertIsKey(keyAndQuery[0]);
            assertTrue(each.method.equals("GET") ? keyAndQuery[1].equals("consistent") : flags.add(keyAndQuery[1]));
        }
    }

    @Test
    void etcdRequestsUsePreloadedKeys() {
        sent("etcd", 100).forEach(each -> {
            assertEquals("/v3/kv/range", each.path);
            assertIsKey(decoded(new JsonObject(each.content).getString("key")));
        });
    }

    @Test
    void etcdIsSentValuesOfTheSameSize() {
        sent("etcd", 0).forEach(each -> {
            assertEquals("/v3/kv/put", each.path);
            assertEquals(
                    10, decoded(new JsonObject(each.content).getString("value")).length());
            assertIsKey(decoded(new JsonObject(each.content).getString("key")));
        });
    }
}
