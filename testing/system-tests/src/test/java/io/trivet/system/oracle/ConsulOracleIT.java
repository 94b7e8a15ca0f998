package io.trivet.system.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.fixture.Waits;
import io.trivet.local.cluster.TlsMode;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.support.ProgressLog;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** Sends the same requests to Consul and to two Trivet nodes. Set their number and seed with -Drequests and -Dseed. */
final class ConsulOracleIT {
    /** All requests of a prefix must run within the longest lock delay, so that time decides no answer. */
    private static final int REQUESTS_PER_PREFIX = 200;

    private static final int CONSUL_PORT_OFFSET = 500;
    private static final int THREADS = 16;

    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(Runnable::run)
            .build();
    private final Map<String, Integer> statuses = Collections.synchronizedMap(new TreeMap<>());

    @Test
    void randomRequestsGetTheSameAnswers() throws Exception {
        Assumptions.assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "consul"))),
                "consul is not on the PATH");
        int oraclePort = freePort();
        Process oracle = startOracle(oraclePort);
        try (LocalTestCluster cluster = new LocalTestCluster(0, 2)) {
            // Few partitions make lists cheap. A busy machine must not turn an answer into a timeout.
            JsonObject settings = JsonObject.of("PARTITIONS", 8, "REQUEST_TIMEOUT", "20s");
            LocalCliDriver.addSettings(cluster.data(), JsonObject.of("w1", settings, "w2", settings));
            cluster.start(TlsMode.OFF, "--consul");
            OracleRequests.Call probe = new OracleRequests.Call("PUT", "session/create", "{\"Name\": \"probe\"}");
            Waits.within(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> new OracleClient(http, List.of(oraclePort))
                            .send(probe)
                            .startsWith("200"));
            compareAll(
                    oraclePort,
                    cluster.workers().stream()
                            .map(node -> node.port() + CONSUL_PORT_OFFSET)
                            .toList());
        } finally {
            oracle.destroyForcibly();
        }
    }

    private static Process startOracle(int port) throws IOException {
        String ports = "ports { http = %d, server = %d, serf_lan = %d, serf_wan = -1, dns = -1, grpc = -1 }"
                .formatted(port, freePort(), freePort());
        return new ProcessBuilder(
                        "consul",
                        "agent",
                        "-dev",
                        "-log-level=err",
                        "-hcl",
                        ports,
                        "-hcl",
                        "disable_update_check = true")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private void compareAll(int oraclePort, List<Integer> ports) throws Exception {
        List<Callable<Optional<String>>> prefixes = new ArrayList<>();
        new Random(Long.getLong("seed", 1))
                .longs(Math.max(1, Integer.getInteger("requests", 3_000) / REQUESTS_PER_PREFIX))
                .forEach(seed -> prefixes.add(() -> firstDifference(seed, oraclePort, ports)));
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        ProgressLog progress = new ProgressLog();
        try {
            for (var result : prefixes.stream().map(threads::submit).toList()) {
                assertEquals("", result.get().orElse(""));
            }
            progress.log("Answers by status: %s.", statuses);
        } finally {
            threads.shutdownNow();
        }
    }

    private Optional<String> firstDifference(long seed, int oraclePort, List<Integer> ports) throws Exception {
        OracleRequests requests = new OracleRequests(seed, Long.toHexString(seed) + "/");
        OracleClient oracle = new OracleClient(http, List.of(oraclePort));
        OracleClient trivet = new OracleClient(http, ports);
        boolean hasDestroyed = false;
        for (int i = 0; i < REQUESTS_PER_PREFIX; i++) {
            OracleRequests.Call call = requests.next();
            String expected = oracle.send(call);
            String actual = trivet.send(call);
            String kind = actual.substring(0, 3);
            if (call.isMalformed() && expected.startsWith("500") && actual.startsWith("400")) {
                kind = "400 for 500";
            } else if (hasDestroyed && kind.equals("200") && hasExtraFolders(call, oracle, trivet)) {
                kind = "extra folder";
            } else if (!expected.equals(actual)) {
                return Optional.of("Request %d: %s%n  Consul: %s from %s%n  Trivet: %s from %s"
                        .formatted(
                                i,
                                call,
                                expected,
                                oracle.lastBody().replaceAll("\\s+", " "),
                                actual,
                                trivet.lastBody()));
            }
            hasDestroyed |= call.target().startsWith("session/destroy/<");
            statuses.merge(kind, 1, Integer::sum);
        }
        return Optional.empty();
    }

    /** A key that its session's end has deleted keeps its folder until a read removes the key. */
    private static boolean hasExtraFolders(OracleRequests.Call call, OracleClient oracle, OracleClient trivet) {
        String[] parts = call.target().split("&separator=");
        if (parts.length == 1) {
            return false;
        }
        List<?> expected = oracle.lastBody().isEmpty() ? List.of() : new JsonArray(oracle.lastBody()).getList();
        List<?> actual = new JsonArray(trivet.lastBody()).getList();
        return actual.removeIf(name -> name.toString().endsWith(parts[1]) && !expected.contains(name))
                && actual.equals(expected);
    }
}
