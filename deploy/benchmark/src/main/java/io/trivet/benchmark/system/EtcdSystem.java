package io.trivet.benchmark.system;

import io.etcd.jetcd.Client;
import io.trivet.benchmark.load.EtcdCounter;
import io.trivet.benchmark.load.EtcdGrpcLoad;
import io.trivet.benchmark.load.HotKeyLoad;
import io.trivet.benchmark.load.Http;
import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.Waits;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Subject;
import io.trivet.benchmark.plan.Workload;
import io.trivet.deploy.tools.UserError;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three nodes of etcd, with the times that it has by default. It syncs before it answers, and so do they. */
public final class EtcdSystem implements SystemUnderTest {
    private static final int NODES = 3;
    private static final int LOWEST_PORT = 23_790;
    /** What a transaction of etcd may hold. */
    private static final int MAX_BATCH_SIZE = 128;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final BenchmarkContext context;
    private final List<Integer> ports;
    private final List<EtcdNode> nodes;
    private final List<Client> clients;

    private EtcdSystem(BenchmarkContext context, List<Integer> ports, List<EtcdNode> nodes) {
        this.context = context;
        this.ports = ports;
        this.nodes = nodes;
        this.clients = ports.stream()
                .map(port -> Client.builder().endpoints(EtcdNode.url(port)).build())
                .toList();
    }

    public static EtcdSystem start(BenchmarkContext context) {
        List<Integer> free = WorkDirectory.freePorts(LOWEST_PORT, 2 * NODES);
        List<Integer> ports = free.subList(0, NODES);
        List<Integer> peers = free.subList(NODES, 2 * NODES);
        String cluster = IntStream.range(0, NODES)
                .mapToObj(i -> name(i) + "=" + EtcdNode.url(peers.get(i)))
                .collect(Collectors.joining(","));
        List<EtcdNode> nodes = IntStream.range(0, NODES)
                .mapToObj(i -> EtcdNode.start(context.directory(), name(i), ports.get(i), peers.get(i), cluster))
                .toList();
        EtcdSystem etcd = new EtcdSystem(context, ports, nodes);
        try {
            etcd.awaitHealth();
            return etcd;
        } catch (RuntimeException e) {
            etcd.close();
            throw e;
        }
    }

    private static String name(int index) {
        return "e" + (index + 1);
    }

    private void awaitHealth() {
        long startNanos = System.nanoTime();
        while (!ports.stream().allMatch(this::isHealthy)) {
            if (context.cancellation().await(POLL_INTERVAL) || System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                context.cancellation().throwIfCancelled();
                throw new UserError("etcd does not get ready within " + TIMEOUT.toSeconds() + " s:\n"
                        + nodes.get(0).lastWords());
            }
        }
    }

    private boolean isHealthy(int port) {
        return Waits.result(
                "etcd",
                TIMEOUT,
                context.http().get(port, "/health").map(Http.Answer::isOk).otherwise(false));
    }

    @Override
    public Load createLoad(Measurement measurement, int round) {
        if (measurement.workload() == Workload.HOT) {
            return new HotKeyLoad(
                    new EtcdCounter(context.http()), ports, measurement.connections(), context.cancellation());
        }
        return measurement.subject() == Subject.ETCD
                ? context.wrk(measurement, "etcd", ports, round)
                : new EtcdGrpcLoad(
                        clients.stream().map(Client::getKVClient).toList(),
                        measurement.data(),
                        measurement.connections(),
                        measurement.workload().readPercent(),
                        round,
                        context.cancellation());
    }

    // ---------------------------------------------------------------- loading

    @Override
    public void preload(DataSet data) {
        context.preload(data, "etcd", MAX_BATCH_SIZE, this::write);
    }

    private Future<JsonObject> write(int batch, List<String> keys, String value) {
        JsonArray puts = new JsonArray();
        String content = encoded(value);
        keys.forEach(key -> puts.add(new JsonObject()
                .put("request_put", new JsonObject().put("key", encoded(key)).put("value", content))));
        return call(batch, "/v3/kv/txn", new JsonObject().put("success", puts));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private Future<JsonObject> call(int node, String path, JsonObject content) {
        return context.http()
                .post(ports.get(node % NODES), path, content.toBuffer())
                .compose(response -> response.isOk()
                        ? Future.succeededFuture(response.json())
                        : Future.failedFuture("status " + response.status() + ": " + response.text()));
    }

    /**
     * etcd keeps all former values until it is told to forget them; Kubernetes does so every five minutes. Here it is
     * done between measurements, so that they do not have to bear it.
     */
    @Override
    public void beforeMeasurement() {
        Future<JsonObject> compacted = call(0, "/v3/kv/range", new JsonObject().put("key", encoded("-")))
                .compose(response -> call(
                        0,
                        "/v3/kv/compaction",
                        new JsonObject()
                                .put(
                                        "revision",
                                        response.getJsonObject("header").getString("revision"))
                                .put("physical", true)));
        // That of a revision that was forgotten before is refused, and that is as well.
        Waits.result("etcd's compaction", TIMEOUT, compacted.otherwise(new JsonObject()));
    }

    @Override
    public Map<ProcessKind, List<Long>> processes() {
        return Map.of(ProcessKind.ETCD, nodes.stream().map(EtcdNode::pid).toList());
    }

    @Override
    public void close() {
        clients.forEach(Client::close);
        nodes.forEach(EtcdNode::close);
    }
}
