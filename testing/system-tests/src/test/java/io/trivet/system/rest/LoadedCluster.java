package io.trivet.system.rest;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.check.DatabaseChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.rest.LoadClients.Reply;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.support.TimedWait;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A running cluster that knows the {@link LoadUser}s, and the ways to load it and to look into it. */
public final class LoadedCluster implements AutoCloseable {
    private final ClientEventLoop loop = new ClientEventLoop();
    private final Map<Integer, String> groupOfPartition = new HashMap<>();
    private final LocalTestCluster processes;
    private final HttpClientOptions httpOptions;
    private final Optional<TlsHangUps> tlsHangUps;
    private final DatabaseChecker databases;
    private final LoadClients observer;
    private int runs;
    private volatile Optional<String> dead = Optional.empty();

    /** @param httpOptions say whether the nodes use TLS, and which authority to trust */
    LoadedCluster(LocalTestCluster processes, HttpClientOptions httpOptions) {
        this.processes = processes;
        this.httpOptions = httpOptions;
        tlsHangUps = httpOptions.isSsl()
                ? Optional.of(new TlsHangUps(loop.vertx(), httpOptions.getTrustOptions()))
                : Optional.empty();
        databases = new DatabaseChecker(loop.vertx(), processes);
        observer = newClients();
        // Each node needs a moment to notice new users.
        ports().forEach(port -> read(HttpCall.of("GET /v1/mapping?key=any").to(port)));
        findGroups();
    }

    /** The loads get their own users, so that the fair shares protect the other clients of the site. */
    public static LoadedCluster of(SiteUnderTest site) throws IOException {
        LoadUser.addAllTo(site.cluster().data().resolve("users.json"));
        return new LoadedCluster(site.cluster(), site.access().clientOptions());
    }

    private void findGroups() {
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
        return processes.nodes().stream()
                .filter(node -> !dead.equals(Optional.of(node.name())))
                .map(NodeUnderTest::port)
                .toList();
    }

    /** The runs that start meanwhile call only the other workers. */
    void whileDead(String worker, Runnable steps) {
        processes.kill(List.of(worker));
        dead = Optional.of(worker);
        try {
            steps.run();
        } finally {
            processes.start(List.of(worker));
            dead = Optional.empty();
        }
    }

    /** Returns one group of each partition, such as {@code @17/}. */
    List<String> groups() {
        return List.copyOf(groupOfPartition.values());
    }

    LoadClients newClients() {
        return new LoadClients(loop, ports(), httpOptions);
    }

    /** Each run gets its own prefix, which starts with the name, and its group is in the next partition. */
    LoadRun newRun(String name, Duration patience) {
        String prefix = name + "-" + ++runs + "/";
        String group = prefix + groups().get(runs % groups().size());
        RudeClients rude = new RudeClients(loop.vertx(), ports(), tlsHangUps);
        return new LoadRun(prefix, group, newClients(), rude, this, patience);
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

    /** Also counts tombstones. */
    long rowsOf(String prefix) {
        return largest("select count(*) from rows where position('" + prefix + "'::bytea in key) = 1");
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

    /** Leaves the nodes running. */
    @Override
    public void close() {
        loop.close();
    }
}
