package io.trivet.benchmark.system;

import io.trivet.benchmark.tools.Checkout;
import io.trivet.benchmark.tools.ExternalTool;
import io.trivet.benchmark.tools.RaftProcess;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.OwnPostgres;
import io.trivet.postgres.PostgresServer;
import io.trivet.postgres.ProcessControl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Three nodes of {@code trivet server}. Each has both roles, and runs its own PostgreSQL. */
public final class ThreeNodeTrivet extends TrivetSystem {

    private static final int NODES = 3;
    private static final int CLUSTER_PORT_OFFSET = 50;
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final String GC_LOG = "-Xlog:gc:stdout:utctime";

    /** By default, each node would start event loops for all cores of the shared machine. */
    private static final int EVENT_LOOPS = Math.max(1, 2 * Runtime.getRuntime().availableProcessors() / NODES);

    private final List<ProcessControl> nodes = new ArrayList<>();

    private ThreeNodeTrivet(BenchmarkContext context, int port) {
        super(context, port, NODES);
    }

    /** @param logs gets each node's log, with its garbage collections. The logs explain failovers and slow rounds. */
    public static ThreeNodeTrivet start(BenchmarkContext context, int port, Path logs) {
        ThreeNodeTrivet trivet = new ThreeNodeTrivet(context, port);
        try {
            trivet.startNodes(logs);
            return trivet;
        } catch (RuntimeException e) {
            trivet.close();
            throw e;
        }
    }

    private void startNodes(Path logs) {
        try {
            Files.createDirectories(logs);
            // Otherwise a node would create its class archive during the measurement.
            ExternalTool.firstLine(List.of(Checkout.PROGRAM, "server", "--optimize"));
            for (int number = 1; number <= NODES; number++) {
                LocalPorts.checkFree(port + number, name(number), "Choose another --port.", context.cancellation());
                ProcessBuilder builder = new ProcessBuilder(Checkout.PROGRAM, "server", "--event-loops=" + EVENT_LOOPS)
                        .redirectErrorStream(true)
                        .redirectOutput(logs.resolve(name(number) + ".log").toFile());
                builder.environment().putAll(settings(number));
                builder.environment().merge("JAVA_OPTS", GC_LOG, (own, gc) -> own + " " + gc);
                nodes.add(new ProcessControl(builder.start().pid(), "trivet"));
            }
            // A list succeeds only if every partition has a leader.
            if (!context.awaitReady(workerPorts(), "/health/ready", TIMEOUT)
                    || !context.awaitReady(workerPorts(), "/v1/kv", TIMEOUT)) {
                throw new UserError(
                        "Trivet was not ready within " + TIMEOUT.toSeconds() + " s. See the logs in " + logs + ".");
            }
        } catch (IOException e) {
            throw new UserError("Cannot start Trivet (" + e + ").");
        }
    }

    private Map<String, String> settings(int number) {
        List<String> seeds = eachWorker(each -> LocalPorts.HOST + ":" + (port + CLUSTER_PORT_OFFSET + each));
        return Map.of(
                "TRIVET_NAME", name(number),
                "TRIVET_HTTP_PORT", Integer.toString(port + number),
                "TRIVET_CLUSTER_PORT", Integer.toString(port + CLUSTER_PORT_OFFSET + number),
                "TRIVET_CONSUL_PORT", Integer.toString(port + CONSUL_PORT_OFFSET + number),
                "TRIVET_SEED_NODES", String.join(",", seeds),
                "TRIVET_MAP_VOTERS", String.join(",", eachWorker(ThreeNodeTrivet::name)),
                "TRIVET_DATA_DIR", dataDirectory(number).toString(),
                "TRIVET_MEMORY", RaftProcess.NODE_MEMORY);
    }

    private static String name(int worker) {
        return "w" + worker;
    }

    private Path dataDirectory(int worker) {
        return context.directory().resolve(name(worker));
    }

    @Override
    long workerPid(int worker) {
        return nodes.get(worker - 1).pid();
    }

    @Override
    PostgresServer server(int worker) {
        return PostgresServer.in(OwnPostgres.home(dataDirectory(worker)));
    }

    /** An orderly stop would wait for handovers and checkpoints, although the data is deleted next. */
    @Override
    void stopNodes() {
        nodes.forEach(node -> node.kill(TIMEOUT));
        eachWorker(this::server).forEach(PostgresServer::stopImmediately);
    }
}
