package io.trivet.benchmark.tools;

import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.ProcessControl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One node of a local etcd cluster, for comparisons with Trivet. It keeps its data across restarts. */
public final class EtcdProcess implements AutoCloseable {
    public static final int DEFAULT_NODES = 3;
    /** The memory for each node of etcd, and for each node of Trivet with its PostgreSQL. */
    public static final String NODE_MEMORY = "2GiB";

    /** Below the ephemeral port range. Otherwise a restarted node could find its port taken. */
    private static final int LOWEST_PORT = 23_790;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final int LOG_TAIL_CHARS = 2_000;

    private final Path directory;
    private final String name;
    private final int port;
    private final List<String> command;
    private ProcessControl process;

    private EtcdProcess(Path directory, String name, int port, List<String> command) {
        this.directory = directory;
        this.name = name;
        this.port = port;
        this.command = command;
        this.process = launch();
    }

    /**
     * Starts all nodes of a cluster on free ports, without waiting until they are ready.
     *
     * @param directory holds the data and logs of all nodes
     */
    public static List<EtcdProcess> startCluster(Path directory, int nodes, String... extraOptions) {
        int[] ports = IntStream.range(LOWEST_PORT, LOWEST_PORT + 1_000)
                .filter(LocalPorts::isFree)
                .limit(2 * nodes)
                .toArray();
        String cluster = IntStream.range(0, nodes)
                .mapToObj(i -> name(i) + "=" + LocalPorts.url(ports[nodes + i]))
                .collect(Collectors.joining(","));
        return IntStream.range(0, nodes)
                .mapToObj(i -> start(directory, name(i), ports[i], ports[nodes + i], cluster, extraOptions))
                .toList();
    }

    private static String name(int index) {
        return "e" + (index + 1);
    }

    private static EtcdProcess start(
            Path directory, String name, int port, int peerPort, String initialCluster, String... extraOptions) {
        String clientUrl = LocalPorts.url(port);
        String peerUrl = LocalPorts.url(peerPort);
        List<String> command = new ArrayList<>(List.of("etcd", "--logger", "zap", "--initial-cluster-state", "new"));
        command.addAll(List.of("--name", name, "--initial-cluster", initialCluster));
        command.addAll(List.of("--data-dir", directory.resolve(name).toString()));
        command.addAll(List.of("--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl));
        command.addAll(List.of("--listen-peer-urls", peerUrl, "--initial-advertise-peer-urls", peerUrl));
        command.addAll(List.of(extraOptions));
        return new EtcdProcess(directory, name, port, command);
    }

    /** Returns the installed version, for example {@code etcd 3.4.23}. */
    public static String version() {
        return ExternalTool.version("etcd", "etcd-server");
    }

    private ProcessControl launch() {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        // The user's ETCD_ variables would conflict with the command line.
        builder.environment().keySet().removeIf(variable -> variable.startsWith("ETCD_"));
        builder.environment().put("GOMEMLIMIT", NODE_MEMORY);
        // By default, a compaction sleeps for 10 s for each million keys.
        builder.environment().put("ETCD_EXPERIMENTAL_COMPACTION_BATCH_LIMIT", "100000");
        try {
            return new ProcessControl(builder.start().pid(), directory.toString());
        } catch (IOException e) {
            throw UserError.usage("Cannot start etcd (" + e.getMessage() + ").");
        }
    }

    public String name() {
        return name;
    }

    public int port() {
        return port;
    }

    public ProcessControl process() {
        return process;
    }

    private Path log() {
        return directory.resolve(name + ".log");
    }

    public String logTail() {
        try {
            String text = Files.readString(log());
            return text.substring(Math.max(0, text.length() - LOG_TAIL_CHARS));
        } catch (IOException e) {
            return "Cannot read the log (" + e.getMessage() + ").";
        }
    }

    public void kill() {
        if (process.isAlive()) {
            process.kill(STOP_TIMEOUT);
        }
    }

    /** Starts the node again after {@link #kill}. */
    public void restart() {
        process = launch();
    }

    @Override
    public void close() {
        process.stop(STOP_TIMEOUT);
    }
}
