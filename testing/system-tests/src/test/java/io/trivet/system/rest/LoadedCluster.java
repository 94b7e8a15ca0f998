package io.trivet.system.rest;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.cluster.TlsMode;
import io.trivet.system.check.DatabaseChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.rest.LoadClients.Reply;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Three real nodes with both roles and several users, and the ways to look into them. */
final class LoadedCluster implements AutoCloseable {
    private final ClientEventLoop loop = new ClientEventLoop();
    private final Map<Integer, String> groupOfPartition = new HashMap<>();
    private final LocalTestCluster processes;
    private final DatabaseChecker databases;
    private final LoadClients observer;

    LoadedCluster(int heapMebibytes) throws IOException {
        List<String> program = new ArrayList<>(List.of("env", "LOCAL_JAVA_OPTS=-Xmx" + heapMebibytes + "m"));
        program.addAll(LocalTestCluster.PROGRAM);
        processes = new LocalTestCluster(0, 3, program, false, TlsMode.OFF);
        databases = new DatabaseChecker(loop.vertx(), processes);
        observer = newClients();
    }

    void start(JsonObject settings) throws IOException {
        Path users = processes.data().resolveSibling("users.json");
        LocalCliDriver.addSettings(processes.data(), settings.copy().put("USERS_FILE", users.toString()));
        Files.writeString(users, LoadUser.usersFile());
        processes.start(TlsMode.OFF, "--consul");
        long partitions = metrics(ports().get(0)).sum("partitions");
        while (groupOfPartition.size() < partitions) {
            String group = LoadData.newKey("@") + "/";
            groupOfPartition.putIfAbsent(mapping(group).getInteger("partition"), group);
        }
    }

    LocalTestCluster processes() {
        return processes;
    }

    List<Integer> ports() {
        return processes.nodes().stream().map(NodeUnderTest::port).toList();
    }

    /** Returns one group of each partition, such as {@code @17/}. */
    List<String> groups() {
        return List.copyOf(groupOfPartition.values());
    }

    LoadClients newClients() {
        return new LoadClients(loop, ports());
    }

    RudeClients newRudeClients() {
        return new RudeClients(loop.vertx(), ports());
    }

    String leaderOf(String key) {
        return mapping(key).getString("leader");
    }

    private JsonObject mapping(String key) {
        return new JsonObject(read(HttpCall.of("GET /v1/mapping?key=" + key)));
    }

    NodeMetrics metrics(int port) {
        return new NodeMetrics(
                "The node on port " + port, read(HttpCall.of("GET /metrics").to(port)));
    }

    long total(String metric) {
        return ports().stream().mapToLong(port -> metrics(port).sum(metric)).sum();
    }

    /** Leaves out one worker, which may be unable to answer. */
    long failoversWithout(String worker) {
        return processes.nodes().stream()
                .filter(node -> !node.name().equals(worker))
                .mapToLong(node -> metrics(node.port()).sum("failovers_total"))
                .sum();
    }

    /** A flooded node may have closed the idle connection. */
    private String read(HttpCall call) {
        Reply reply =
                TimedWait.poll(ClusterRestCheck.PATIENCE, Duration.ofMillis(1), () -> observer.call(call), Reply::isOk);
        assertTrue(reply.isOk(), () -> call + " gets " + reply);
        return reply.body().toString();
    }

    /** Returns the size of the largest database, without its WAL. */
    long databaseBytes() {
        return largest("select pg_database_size(current_database())");
    }

    /** Also counts values that have expired. */
    long valueBytes(String prefix) {
        return largest("select coalesce(sum(bytes), 0) from entries where starts_with(key, '" + prefix + "')");
    }

    private long largest(String query) {
        return processes.workersWithData().stream()
                .mapToLong(worker ->
                        databases.query(worker, query).iterator().next().getLong(0))
                .max()
                .orElseThrow();
    }

    List<String> loggedErrors() {
        return processes.nodes().stream()
                .flatMap(node -> logOf(node)
                        .filter(line -> line.matches(".*(\\bERROR\\b|OutOfMemory).*"))
                        .map(line -> node.name() + ": " + line))
                .toList();
    }

    private Stream<String> logOf(NodeUnderTest node) {
        try {
            return Files.readString(processes.data().resolve(node.name()).resolve("log"), StandardCharsets.ISO_8859_1)
                    .lines();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        loop.close();
        processes.close();
    }
}
