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
import java.util.stream.IntStream;

/** One node of a local cluster of etcd or Consul. It keeps its data across restarts. */
public final class RaftProcess implements AutoCloseable {
    public static final int DEFAULT_NODES = 3;
    /** The memory for each of these nodes, and for each node of Trivet with its PostgreSQL. */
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

    private RaftProcess(RaftProduct product, Path directory, int index, int[] ports, String... options) {
        this.directory = directory;
        this.name = product.nodeName(index);
        this.port = ports[index];
        this.command = new ArrayList<>(product.command(index, ports));
        command.add("--data-dir=" + directory.resolve(name));
        command.addAll(List.of(options));
        this.process = launch();
    }

    /**
     * Starts all nodes of a cluster on free ports, without waiting until they are ready.
     *
     * @param directory holds the data and logs of all nodes
     */
    public static List<RaftProcess> startCluster(RaftProduct product, Path directory, int nodes, String... options) {
        int[] ports = IntStream.range(LOWEST_PORT, LOWEST_PORT + 1_000)
                .filter(LocalPorts::isFree)
                .limit(2 * nodes)
                .toArray();
        return IntStream.range(0, nodes)
                .mapToObj(index -> new RaftProcess(product, directory, index, ports, options))
                .toList();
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
            throw UserError.usage("Cannot start " + command.get(0) + " (" + e.getMessage() + ").");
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
