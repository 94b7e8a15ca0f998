package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.PgbenchLoad;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import io.trivet.postgres.ProcessControl;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Plain PostgreSQL with Trivet's server settings, driven by pgbench. It shows the cost of storage alone. */
public final class PostgresBaseline implements SystemUnderTest {
    private static final int LOWEST_PORT = 25_400;
    private static final int BATCH_ROWS = 64;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final BenchmarkContext context;
    private final PostgresServer server;

    private PostgresBaseline(BenchmarkContext context, PostgresServer server) {
        this.context = context;
        this.server = server;
    }

    public static PostgresBaseline start(BenchmarkContext context) {
        PostgresServer server = PostgresServer.in(context.directory().resolve("floor"));
        server.start(BenchmarkContext.freePorts(LOWEST_PORT, 1).get(0));
        return new PostgresBaseline(context, server);
    }

    @Override
    public void preload(DataSet data) {
        context.showProgress("Loading PostgreSQL");

        String insert = "insert into entries select int4send(n), 1, '%s' from generate_series(0, %d) n order by 1"
                .formatted(DataSet.randomText(data.valueBytes()), data.keys() - 1);
        context.await(
                "Loading PostgreSQL",
                TIMEOUT,
                context.query(server.access(), readResource("floor.sql"))
                        .compose(created -> context.query(server.access(), insert))
                        .compose(filled -> context.query(server.access(), "vacuum analyze entries"))
                        .compose(cleaned -> context.query(server.superuserAccess(), "checkpoint")));
    }

    private String readResource(String name) {
        try {
            return Files.readString(context.directory().extractResource(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Load createLoad(Measurement measurement, int round) {
        DataSet data = measurement.data();
        String script = measurement.workload() == Workload.SORTED ? "sorted.sql" : "single.sql";
        List<String> arguments = List.of(
                "--file=" + context.directory().extractResource(script),
                "--define=keys=" + data.keys(),
                "--define=stride=" + data.keys() / BATCH_ROWS,
                "--define=content=" + DataSet.randomText(data.valueBytes()),
                "--client=" + measurement.connections(),
                "--jobs=1");
        return new PgbenchLoad(server.access(), arguments, context.cancellation());
    }

    @Override
    public Map<ProcessKind, List<Long>> processes() {
        return Map.of(
                ProcessKind.POSTGRES,
                server.process().map(ProcessControl::processTree).orElse(List.of()));
    }

    @Override
    public List<PostgresAccess> databases() {
        return List.of(server.access());
    }

    @Override
    public void close() {
        server.stopImmediately();
    }
}
