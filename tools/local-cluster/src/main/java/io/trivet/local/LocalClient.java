package io.trivet.local;

import io.trivet.api.ClusterStatus;
import io.trivet.api.TrivetException;
import io.trivet.cli.connection.CliRuntime;
import io.trivet.cli.terminal.MoveProgressBar;
import io.trivet.client.TrivetAdmin;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.LocalSecurity;
import io.trivet.local.cluster.NodeProcess;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** Blocking calls of the Java client, with the addresses and the credentials of a local cluster. */
final class LocalClient implements AutoCloseable {

    /** Allows for a failover of the controller. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** Generous, because copying one large partition shows no progress until it is done. */
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(10);

    private final LocalSecurity security;
    private final List<NodeProcess> nodes;
    private final Optional<String> token;
    private CliRuntime runtime;
    private TrivetClient client;

    /** @param token replaces the token of the cluster's operator */
    LocalClient(LocalSecurity security, List<NodeProcess> nodes, Optional<String> token) {
        this.security = security;
        this.nodes = nodes;
        this.token = token;
    }

    /** Starts the client at its first use, because a caller that only polls does not need Vert.x. */
    private TrivetClient client() {
        if (client != null) {
            return client;
        }
        JsonObject credentials = security.clientCredentials();
        TrivetClientOptions options = new TrivetClientOptions()
                .setAddresses(nodes.stream().map(NodeProcess::address).toList())
                .setTimeout(TIMEOUT)
                .setCaPath(credentials.getString("ca"))
                .setToken(token.orElse(credentials.getString("token")));
        runtime = CliRuntime.start();
        try {
            client = TrivetClient.create(runtime.vertx(), options);
            return client;
        } catch (IllegalArgumentException invalid) {
            runtime.close();
            throw security.unusableToken("Cannot use the cluster's credentials. " + invalid.getMessage());
        }
    }

    /** Leaves out paused nodes, because requests to them would only time out. */
    static LocalClient of(LocalCluster cluster) {
        List<NodeProcess> nodes =
                cluster.nodes().stream().filter(NodeProcess::canRespond).toList();
        if (nodes.isEmpty()) {
            throw new UserError("No node is responding. Check the cluster with 'status', or start it with 'up'.");
        }
        return new LocalClient(cluster.security(), nodes, Optional.empty());
    }

    /** Returns the result, or throws the client's {@link TrivetException}. */
    <T> T call(Function<TrivetClient, Future<T>> call) {
        try {
            return call.apply(client()).await();
        } catch (TrivetException failure) {
            throw failure.status() == HttpURLConnection.HTTP_UNAUTHORIZED ? security.rejectedToken() : failure;
        }
    }

    /** Sends an admin command, and returns the version of the cluster map that includes it. */
    long send(Function<TrivetAdmin, Future<JsonObject>> command) {
        return call(trivet -> command.apply(trivet.admin())).getLong("map_version", 0L);
    }

    ClusterStatus overview() {
        // If no node answers at once, the client retries, and explains its failure.
        return tryOverview().orElseGet(() -> call(trivet -> trivet.admin().status()));
    }

    /**
     * Shows a progress bar until no partitions remain.
     *
     * @param unfinished the error to report if progress stalls or the user presses Ctrl-C
     */
    void awaitMoves(
            CommandContext context, String label, ToIntFunction<ClusterStatus> remainingPartitions, String unfinished) {
        Terminal terminal = context.terminal();
        int remaining = Integer.MAX_VALUE;
        long changedNanos = System.nanoTime();
        try (MoveProgressBar bar =
                new MoveProgressBar(label, new PrintWriter(terminal.out(), true), terminal.interactive())) {
            while (true) {
                Optional<ClusterStatus> overview = tryOverview();
                if (overview.isPresent()) {
                    int before = remaining;
                    remaining = remainingPartitions.applyAsInt(overview.get());
                    if (remaining != before) {
                        changedNanos = System.nanoTime();
                    }
                    bar.update(
                            remaining, overview.get().partitions().secondsLeft().orElse(null));
                }
                if (remaining == 0) {
                    return;
                }
                if (System.nanoTime() - changedNanos > STALL_TIMEOUT.toNanos()) {
                    throw new UserError("No progress for " + STALL_TIMEOUT.toSeconds() + " s. " + unfinished);
                }
                if (context.cancellation().await(POLL_INTERVAL)) {
                    throw UserError.interrupted(unfinished);
                }
            }
        }
    }

    /** Asks the controllers first. The client would ask any node, and a worker may still have an old cluster map. */
    private Optional<ClusterStatus> tryOverview() {
        return nodes.stream()
                .filter(NodeProcess::canRespond)
                .flatMap(node -> node.probeOverview(token).stream())
                .findFirst();
    }

    @Override
    public void close() {
        if (client != null) {
            client.close().otherwiseEmpty().await();
            runtime.close();
        }
    }
}
