package io.trivet.junit5;

import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A real cluster on this machine. Each node is a process, and each worker has a PostgreSQL server. The workers are
 * named {@code w1}, {@code w2} and so on, and the controllers {@code c1}, {@code c2} and so on.
 *
 * <p>This class does not need JUnit. Its methods block, so do not call them on an event loop. They throw {@link
 * IllegalStateException} if the cluster fails. The cluster ends with this JVM at the latest.
 */
@NullMarked
public final class TrivetCluster implements AutoCloseable {
    private static final long CLOSE_TIMEOUT_SECONDS = 60;

    /** A build machine can stall for longer than the client's default timeout. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(20);

    private final ClusterProcess process;

    /** The keys are a node's name and a field, as in {@code w1.url}. */
    private final Map<String, String> nodes;

    private final Optional<String> token;

    /** Created on demand, because the tests of a Spring application have no Vert.x. */
    private @Nullable Vertx vertx;

    private TrivetCluster(ClusterProcess process, Map<String, String> options) {
        this.process = process;
        this.token = Optional.ofNullable(options.get("TOKEN"));
        try {
            this.nodes = process.call("start the Trivet cluster", options);
        } catch (RuntimeException e) {
            closeAfter(e);
            throw e;
        }
    }

    /** Starts a new, empty cluster and waits until it is ready. Close it when you are done. */
    public static TrivetCluster start(TrivetClusterOptions options) {
        Map<String, String> fields = options.toFields();
        try {
            ProcessBuilder command =
                    ServerInstallation.install().clusterCommand(Boolean.parseBoolean(fields.get("realistic")));
            return new TrivetCluster(new ClusterProcess(command), fields);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "Cannot install the Trivet server (" + e + "). Set XDG_CACHE_HOME to use another directory.", e);
        }
    }

    /**
     * Returns the cluster that this JVM keeps for equal options, and starts it the first time. Do not close it. Call
     * {@link #heal} and {@link #clear} after each test, and do not run such tests in parallel with others.
     */
    public static TrivetCluster shared(TrivetClusterOptions options) {
        try (ClusterLease lease = new ClusterLease(options)) {
            return lease.cluster();
        }
    }

    /** Returns the names of the workers. */
    public List<String> workers() {
        return namesStartingWith("w");
    }

    /** Returns the names of the controllers. */
    public List<String> controllers() {
        return namesStartingWith("c");
    }

    private List<String> namesStartingWith(String letter) {
        return nodes.keySet().stream()
                .filter(field -> field.startsWith(letter) && field.endsWith(".url"))
                .map(field -> field.replace(".url", ""))
                .toList();
    }

    /** Returns the URLs of all nodes. */
    public List<String> urls() {
        return namesStartingWith("").stream().map(this::url).toList();
    }

    /** Returns a URL such as {@code http://127.0.0.1:10001}. It stays the same when the node restarts. */
    public String url(String node) {
        return describe(node, "url");
    }

    /** Returns the {@code postgresql://} URI of a worker's database, with the user and the password. */
    public String postgresUri(String worker) {
        return Optional.ofNullable(describe(worker, "postgres"))
                .orElseThrow(() -> new IllegalArgumentException(worker + " is a controller and has no database."));
    }

    /** Returns everything that the node has logged. */
    public String log(String node) {
        try {
            return new String(Files.readAllBytes(Path.of(describe(node, "log"))), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException("Cannot read the log of " + node + ".", e);
        }
    }

    /** Returns a Vert.x instance that closes with the cluster. */
    public synchronized Vertx vertx() {
        if (vertx == null) {
            vertx = Vertx.vertx(new VertxOptions().setUseDaemonThread(true));
        }
        return vertx;
    }

    /** Returns new options with the addresses and the token of this cluster, and a timeout of 20 s. */
    public TrivetClientOptions clientOptions() {
        TrivetClientOptions options =
                new TrivetClientOptions().setAddresses(urls()).setTimeout(CLIENT_TIMEOUT);
        options.setCaPath(describe("w1", "ca")).setToken(describe("w1", "token"));
        token.ifPresent(options::setToken);
        return options;
    }

    /** Creates a client. Close it when you are done. */
    public TrivetClient newClient() {
        return TrivetClient.create(vertx(), clientOptions());
    }

    /** Returns the worker that serves the key. Just after a fault, this can still be the previous leader. */
    public String leaderOf(String key) {
        return call("find the leader", "leader", Objects.requireNonNull(key, "key"));
    }

    /** Freezes a node with SIGSTOP. Its connections stay open, but it does not answer. */
    public void pause(String node) {
        control("pause", node);
    }

    /** Lets a paused node continue. This does not wait until the node is ready; {@link #heal} does. */
    public void resume(String node) {
        control("resume", node);
    }

    /** Ends a node with SIGKILL. A worker's PostgreSQL server keeps running. */
    public void kill(String node) {
        control("kill", node);
    }

    /**
     * Kills a node if it is running, and starts it again with its data. Waits until the node is ready, unless another
     * worker is paused or killed.
     */
    public void restart(String node) {
        control("restart", node);
    }

    /** Resumes paused nodes, starts killed nodes, and waits until all are ready. This does not undo admin commands. */
    public void heal() {
        call("heal the cluster", "heal", "");
    }

    /** Deletes all keys, including those of locks. */
    public void clear() {
        call("delete all keys", "clear", "");
    }

    /** Stops all processes and deletes their data. */
    @Override
    public void close() {
        try (process) {
            synchronized (this) {
                if (vertx != null) {
                    awaitClosed(vertx.close());
                }
            }
        }
    }

    /** Keeps a failure of the cleanup from hiding the first failure. */
    void closeAfter(RuntimeException failure) {
        try {
            close();
        } catch (RuntimeException cleanup) {
            failure.addSuppressed(cleanup);
        }
    }

    static void awaitClosed(Future<Void> closing) {
        closing.toCompletionStage()
                .toCompletableFuture()
                .orTimeout(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    boolean isOpen() {
        return process.isAlive();
    }

    private void control(String command, String node) {
        url(node);
        call(command + " " + node, command, node);
    }

    private String call(String activity, String command, String argument) {
        return process.call(activity, Map.of("command", command, "argument", argument))
                .get("result");
    }

    /** Returns null if the node lacks the field. */
    private @Nullable String describe(String node, String field) {
        if (!nodes.containsKey(node + ".url")) {
            throw new IllegalArgumentException(
                    "Unknown node '" + node + "'. This cluster has " + String.join(", ", namesStartingWith("")) + ".");
        }
        return nodes.get(node + "." + field);
    }
}
