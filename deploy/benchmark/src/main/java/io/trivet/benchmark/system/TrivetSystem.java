package io.trivet.benchmark.system;

import io.trivet.benchmark.load.ExternalTool;
import io.trivet.benchmark.load.HotKeyLoad;
import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.TrivetCounter;
import io.trivet.benchmark.load.Waits;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Workload;
import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.UserError;
import io.trivet.postgres.LocalProcess;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of Trivet, started as its users start one: one controller, some workers, and a PostgreSQL for each. */
public final class TrivetSystem implements SystemUnderTest {
    private static final int MAX_BATCH_SIZE = 500;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private final BenchmarkContext context;
    private final String localScript;
    private final Path dataDirectory;
    private final int port;
    private final int workers;

    private TrivetSystem(BenchmarkContext context, String localScript, int port, int workers) {
        this.context = context;
        this.localScript = localScript;
        this.dataDirectory = context.directory().resolve("trivet");
        this.port = port;
        this.workers = workers;
    }

    /**
     * @param localScript the command deploy/local
     * @param port of the controller
     * @param workers how many
     */
    public static TrivetSystem start(BenchmarkContext context, String localScript, int port, int workers) {
        TrivetSystem trivet = new TrivetSystem(context, localScript, port, workers);
        try {
            trivet.runLocal(
                    context.cancellation(),
                    "-d",
                    "--port",
                    Integer.toString(port),
                    "--workers",
                    Integer.toString(workers));
            return trivet;
        } catch (RuntimeException e) {
            trivet.close();
            throw e;
        }
    }

    private void runLocal(Cancellation cancellation, String... arguments) {
        ExternalTool.run(
                cancellation,
                TIMEOUT,
                Stream.concat(Stream.of(localScript), Stream.concat(Stream.of(arguments), where()))
                        .toList());
    }

    private Stream<String> where() {
        return Stream.of("--data", dataDirectory.toString());
    }

    /** A worker is a gateway too, so whoever wants speed leaves the controller alone. */
    private List<Integer> workerPorts() {
        return IntStream.rangeClosed(1, workers)
                .mapToObj(number -> port + number)
                .toList();
    }

    /** Of the nodes that stay when a worker is lost; the controller's comes first. */
    public List<Integer> portsWithout(int worker) {
        return IntStream.rangeClosed(0, workers)
                .filter(number -> number != worker)
                .mapToObj(number -> port + number)
                .toList();
    }

    public int workers() {
        return workers;
    }

    @Override
    public Load createLoad(Measurement measurement, int round) {
        return measurement.workload() == Workload.HOT
                ? new HotKeyLoad(
                        new TrivetCounter(context.http()),
                        workerPorts(),
                        measurement.connections(),
                        context.cancellation())
                : context.wrk(measurement, "trivet", workerPorts(), round);
    }

    // ---------------------------------------------------------------- loading

    @Override
    public void preload(DataSet keys) {
        context.preload(keys, "Trivet", MAX_BATCH_SIZE, this::write);
    }

    private Future<?> write(int batch, List<String> keys, String value) {
        JsonArray operations = new JsonArray();
        JsonObject content = new JsonObject().put("text", value);
        keys.forEach(key ->
                operations.add(new JsonObject().put("op", "put").put("key", key).put("value", content)));
        JsonObject request = new JsonObject().put("operations", operations);
        return context.http()
                .post(workerPorts().get(batch % workers), "/v1/batch", request.toBuffer())
                .compose(response -> response.isOk() && allSucceeded(response.json())
                        ? Future.succeededFuture()
                        : Future.failedFuture("status " + response.status()));
    }

    private static boolean allSucceeded(JsonObject response) {
        return response.getJsonArray("results").stream()
                .map(JsonObject.class::cast)
                .allMatch(result -> result.getInteger("status") / 100 == 2);
    }

    // ---------------------------------------------------------------- watching

    @Override
    public Map<ProcessKind, List<Long>> processes() {
        return Map.of(
                ProcessKind.WORKERS,
                        IntStream.rangeClosed(1, workers)
                                .mapToObj(i -> pid("w" + i))
                                .toList(),
                ProcessKind.CONTROLLER, List.of(pid("c1")),
                ProcessKind.POSTGRES,
                        servers()
                                .map(PostgresServer::process)
                                .flatMap(Optional::stream)
                                .map(LocalProcess::processTree)
                                .flatMap(List::stream)
                                .toList());
    }

    private long pid(String name) {
        try {
            return Long.parseLong(
                    Files.readString(dataDirectory.resolve(name).resolve("pid")).strip());
        } catch (IOException e) {
            throw new UserError("There is no " + name + " of Trivet any more (" + e + ").");
        }
    }

    private Stream<PostgresServer> servers() {
        return IntStream.rangeClosed(1, workers)
                .mapToObj(number -> dataDirectory.resolve("pg" + number))
                .map(PostgresServer::in);
    }

    @Override
    public List<PostgresAccess> databases() {
        return servers().map(PostgresServer::access).toList();
    }

    @Override
    public double maxHeapMegabytes() {
        return workerPorts().stream()
                .map(each -> Waits.result("figures", TIMEOUT, context.http().get(each, "/metrics")))
                .mapToDouble(response -> Heap.parseHeapMegabytes(response.text()))
                .max()
                .orElse(0);
    }

    /** A worker and its PostgreSQL, on the spot, as {@code deploy/local kill} does. */
    public void kill(int worker) {
        String name = "w" + worker;
        new LocalProcess(pid(name), dataDirectory.resolve(name) + "/").kill(KILL_TIMEOUT);
        PostgresServer.in(dataDirectory.resolve("pg" + worker)).kill();
    }

    @Override
    public void close() {
        if (Files.exists(dataDirectory)) {
            // Also when all of it is to end: nothing must be left behind.
            runLocal(new Cancellation(), "down");
        }
    }
}
