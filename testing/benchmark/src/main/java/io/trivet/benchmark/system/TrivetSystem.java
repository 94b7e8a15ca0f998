package io.trivet.benchmark.system;

import io.trivet.api.ClusterStatus;
import io.trivet.benchmark.load.BulkLoad;
import io.trivet.benchmark.load.BulkLoad.BulkStore;
import io.trivet.benchmark.load.BulkLoad.ListedKeys;
import io.trivet.benchmark.load.HotKeyLoad;
import io.trivet.benchmark.load.HotKeyLoad.TrivetCounter;
import io.trivet.benchmark.load.JavaClientLoad;
import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.LockLoad;
import io.trivet.benchmark.load.TransferLoad;
import io.trivet.benchmark.load.TrivetNumbers;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import io.trivet.benchmark.tools.Checkout;
import io.trivet.benchmark.tools.ExternalTool;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.local.LocalCluster;
import io.trivet.local.TlsMode;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.LocalHttpClient;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import io.trivet.postgres.ProcessControl;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A Trivet cluster started by {@code deploy/local}: one controller, and workers with a PostgreSQL each. */
public final class TrivetSystem implements SystemUnderTest, BulkStore {
    private static final int MAX_BATCH_SIZE = 500;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Pattern HEAP_USED = Pattern.compile("(?m)^jvm_memory_used_bytes\\{area=\"heap\".*} (\\S+)$");

    private final BenchmarkContext context;
    private final Path dataDirectory;
    private final int port;
    private final int workers;
    private TrivetClient client;

    private TrivetSystem(BenchmarkContext context, int port, int workers) {
        this.context = context;
        this.dataDirectory = context.directory().resolve("trivet-" + port);
        this.port = port;
        this.workers = workers;
    }

    /**
     * @param port the controller's port; the workers use the following ports
     */
    public static TrivetSystem start(BenchmarkContext context, int port, int workers, TlsMode tls) {
        TrivetSystem trivet = new TrivetSystem(context, port, workers);
        try {
            trivet.runLocal(
                    context.cancellation(),
                    "-d",
                    "--tls",
                    tls.text(),
                    "--port",
                    Integer.toString(port),
                    "--workers",
                    Integer.toString(workers));
            // The certificates and the token exist only after the start.
            HttpAccess access =
                    LocalCluster.findAccess(trivet.dataDirectory, port).orElseThrow();
            return new TrivetSystem(context.with(access), port, workers);
        } catch (RuntimeException e) {
            trivet.close();
            throw e;
        }
    }

    /** Runs a command of {@code deploy/local} on this cluster. */
    public void runLocal(String... arguments) {
        runLocal(context.cancellation(), arguments);
    }

    private void runLocal(Cancellation cancellation, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Checkout.LOCAL_SCRIPT));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", dataDirectory.toString()));
        ExternalTool.run(cancellation, TIMEOUT, command);
    }

    /** The load goes directly to the workers. Going through the controller would add a hop. */
    private List<Integer> workerPorts() {
        return IntStream.rangeClosed(1, workers)
                .mapToObj(number -> port + number)
                .toList();
    }

    /** Returns the ports of all nodes except one worker, starting with the controller's. */
    public List<Integer> portsWithout(int worker) {
        return IntStream.rangeClosed(0, workers)
                .filter(number -> number != worker)
                .mapToObj(number -> port + number)
                .toList();
    }

    public int workers() {
        return workers;
    }

    /** Creates the client on demand, so that its background requests do not disturb other measurements. */
    private TrivetClient client() {
        if (client == null) {
            HttpAccess access = context.http().access();
            HttpClientOptions http = access.clientOptions();
            client = TrivetClient.create(
                    context.vertx(),
                    new TrivetClientOptions()
                            .addAddress(access.url(port))
                            .setToken(access.token().orElse(null))
                            .setSslOptions(http.isSsl() ? http.getSslOptions() : null));
        }
        return client;
    }

    @Override
    public Load createLoad(Measurement measurement, int round) {
        if (measurement.workload().isBulk()) {
            return new BulkLoad(this, measurement, round, context.cancellation());
        }
        if (measurement.workload() == Workload.TRANSFER) {
            return new TransferLoad(
                    new TrivetNumbers(context.http()), workerPorts(), measurement, context.cancellation());
        }
        if (measurement.workload() == Workload.LOCK) {
            return new LockLoad(number -> LockLoad.of(client()), measurement.connections(), context.cancellation());
        }
        if (measurement.subject() == Measurement.Subject.TRIVET_CLIENT
                || measurement.subject() == Measurement.Subject.TRIVET_HTTP) {
            JavaClientLoad.Store store = measurement.subject() == Measurement.Subject.TRIVET_CLIENT
                    ? JavaClientLoad.library(client())
                    : JavaClientLoad.plainHttp(context.http(), workerPorts());
            return new JavaClientLoad(store, measurement, context.cancellation());
        }
        return measurement.workload() == Workload.HOT
                ? new HotKeyLoad(
                        new TrivetCounter(context.http()),
                        workerPorts(),
                        measurement.connections(),
                        context.cancellation())
                : context.wrk(measurement, "trivet", workerPorts(), round);
    }

    @Override
    public void preload(DataSet data) {
        new DataLoader(context, data, "Trivet", MAX_BATCH_SIZE, this).run();
    }

    @Override
    public Future<?> write(int node, List<String> keys, String value) {
        JsonArray operations = new JsonArray();
        JsonObject content = new JsonObject().put("text", value);
        keys.forEach(key ->
                operations.add(new JsonObject().put("op", "put").put("key", key).put("value", content)));
        JsonObject request = new JsonObject().put("operations", operations);
        return context.http()
                .post(workerPorts().get(node % workers), "/v1/batch", request.toBuffer())
                .compose(response -> {
                    long stored = response.isOk() ? countSuccesses(response.json()) : 0;
                    return stored == keys.size()
                            ? Future.succeededFuture()
                            : Future.failedFuture("status %d, %d of %d keys acknowledged"
                                    .formatted(response.status(), stored, keys.size()));
                });
    }

    private static long countSuccesses(JsonObject response) {
        return response.getJsonArray("results").stream()
                .map(JsonObject.class::cast)
                .filter(result -> result.getInteger("status") / 100 == 2)
                .count();
    }

    @Override
    public Future<ListedKeys> list(int node, String prefix, Optional<String> after) {
        String path = "/v1/kv?values=true&limit=" + BulkLoad.KEYS_PER_REQUEST + "&prefix=" + prefix
                + after.map(key -> "&after=" + key).orElse("");
        return context.http().getJson(workerPorts().get(node % workers), path).map(page -> {
            List<String> keys = page.getJsonArray("keys").stream()
                    .map(entry -> ((JsonObject) entry).getString("key"))
                    .toList();
            return new ListedKeys(keys, Optional.ofNullable(page.getString("next")));
        });
    }

    @Override
    public Map<ProcessKind, List<Long>> processes() {
        return Map.of(
                ProcessKind.WORKERS,
                        IntStream.rangeClosed(1, workers)
                                .mapToObj(i -> pid("w" + i))
                                .toList(),
                ProcessKind.CONTROLLER, List.of(pid("c1")),
                ProcessKind.POSTGRES, servers().flatMap(TrivetSystem::pids).toList());
    }

    @Override
    public List<List<Long>> machines() {
        return IntStream.rangeClosed(1, workers)
                .mapToObj(number -> Stream.concat(Stream.of(pid("w" + number)), pids(server(number)))
                        .toList())
                .toList();
    }

    private static Stream<Long> pids(PostgresServer server) {
        return server.process().stream().map(ProcessControl::processTree).flatMap(List::stream);
    }

    private PostgresServer server(int worker) {
        return PostgresServer.in(dataDirectory.resolve("pg" + worker));
    }

    /** Excludes the rows of a partition's earlier generations, and the cluster map in partition -1. */
    public long countRows(int worker) {
        String query = "select count(*) from rows join partitions using (partition, fill) where partition >= 0";
        return context.await(
                "Counting rows",
                TIMEOUT,
                context.querySum(List.of(server(worker).access()), query));
    }

    /** Returns whether the controller sees all partitions in place and fully replicated. */
    public boolean isSettled() {
        LocalHttpClient.Response response = context.await(
                "Reading the cluster status", TIMEOUT, context.http().get(port, "/v1/cluster"));
        return response.isOk()
                && ClusterStatus.of(response.json().getMap()).partitions().areSettled();
    }

    private long pid(String name) {
        try {
            return Long.parseLong(
                    Files.readString(dataDirectory.resolve(name).resolve("pid")).strip());
        } catch (IOException e) {
            throw new UserError("Cannot read the process ID of node " + name + " (" + e + ").");
        }
    }

    private Stream<PostgresServer> servers() {
        return IntStream.rangeClosed(1, workers).mapToObj(this::server);
    }

    @Override
    public List<PostgresAccess> databases() {
        return servers().map(PostgresServer::access).toList();
    }

    @Override
    public double maxHeapMegabytes() {
        return workerPorts().stream()
                .map(each ->
                        context.await("Reading metrics", TIMEOUT, context.http().get(each, "/metrics")))
                .mapToDouble(response -> parseHeapMegabytes(response.text()))
                .max()
                .orElse(0);
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
        if (Files.exists(dataDirectory)) {
            // Use a new cancellation, so that the cluster is stopped even after Ctrl-C.
            runLocal(new Cancellation(), "down");
        }
    }

    static double parseHeapMegabytes(String metrics) {
        return HEAP_USED
                        .matcher(metrics)
                        .results()
                        .mapToDouble(pool -> Double.parseDouble(pool.group(1)))
                        .sum()
                / (1 << 20);
    }
}
