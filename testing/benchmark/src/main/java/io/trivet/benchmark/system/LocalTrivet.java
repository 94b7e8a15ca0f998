package io.trivet.benchmark.system;

import io.trivet.api.ClusterStatus;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import io.trivet.benchmark.tools.Checkout;
import io.trivet.benchmark.tools.ExternalTool;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.PostgresServer;
import io.trivet.support.LocalHttpClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The cluster of {@code deploy/local}: a separate controller on the first port, and workers with little memory. */
public final class LocalTrivet extends TrivetSystem {

    public static final int DEFAULT_WORKERS = 4;

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final Path dataDirectory;
    private final List<String> environment;

    private LocalTrivet(BenchmarkContext context, int port, int workers, List<String> environment) {
        super(context, port, workers);
        this.environment = environment;
        this.dataDirectory = context.directory().resolve("trivet-" + port);
    }

    /** @param environment further variables of all processes, as {@code NAME=VALUE} */
    public static LocalTrivet start(BenchmarkContext context, int port, int workers, String... environment) {
        LocalTrivet trivet = new LocalTrivet(context, port, workers, List.of(environment));
        try {
            trivet.runLocal("-d", "--port", Integer.toString(port), "--workers", Integer.toString(workers));
            return trivet;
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
        List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(environment);
        command.add(Checkout.LOCAL_SCRIPT);
        command.addAll(List.of(arguments));
        command.addAll(List.of("--data", dataDirectory.toString()));
        ExternalTool.run(cancellation, TIMEOUT, command);
    }

    /** Returns the ports of all other workers. */
    public List<Integer> portsWithout(int worker) {
        return workerPorts().stream().filter(each -> each != port + worker).toList();
    }

    /** Excludes the rows of a partition's earlier generations, and the cluster map in partition -1. */
    public long countRows(int worker) {
        String query = "select count(*) from rows join partitions using (partition, fill) where partition >= 0";
        return context.await(
                        "Counting rows", TIMEOUT, context.query(server(worker).access(), query))
                .iterator()
                .next()
                .getLong(0);
    }

    /** Returns patterns that match the files of each worker's table {@code rows}, and of its indexes. */
    public List<String> rowFilePatterns() {
        String query = "select pg_relation_filepath(oid) from pg_class where starts_with(relname, 'rows')";
        return eachWorker(this::server).stream()
                .flatMap(server ->
                        context.await("Finding files", TIMEOUT, context.query(server.access(), query)).stream()
                                .map(file -> server.home() + "/data/" + file.getString(0) + "*"))
                .toList();
    }

    /** Returns whether the controller sees all partitions in place and fully replicated. */
    public boolean isSettled() {
        LocalHttpClient.Response response = context.await(
                "Reading the cluster status", TIMEOUT, context.http().get(port, "/v1/cluster"));
        return response.isOk()
                && ClusterStatus.of(response.json().getMap()).partitions().areSettled();
    }

    /** Counts the messages of the event bus at all nodes. A batch counts once, and greetings do not count. */
    public long receivedMessages() {
        List<Integer> ports =
                IntStream.rangeClosed(port, port + workers()).boxed().toList();
        return context.sumMetric(ports, "trivet_cluster_messages_received_total");
    }

    @Override
    public Map<ProcessKind, List<Long>> processes() {
        Map<ProcessKind, List<Long>> all = new HashMap<>(super.processes());
        all.put(ProcessKind.CONTROLLER, List.of(pid("c1")));
        return all;
    }

    @Override
    long workerPid(int worker) {
        return pid("w" + worker);
    }

    private long pid(String name) {
        try {
            return Long.parseLong(
                    Files.readString(dataDirectory.resolve(name).resolve("pid")).strip());
        } catch (IOException e) {
            throw new UserError("Cannot read the process ID of node " + name + " (" + e + ").");
        }
    }

    @Override
    PostgresServer server(int worker) {
        return PostgresServer.in(dataDirectory.resolve("pg" + worker));
    }

    @Override
    void stopNodes() {
        if (Files.exists(dataDirectory)) {
            // Use a new cancellation, so that the cluster is stopped even after Ctrl-C.
            runLocal(new Cancellation(), "down");
        }
    }
}
