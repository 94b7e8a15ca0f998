package io.trivet.local;

import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ClusterStarter;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.ManagedProcess;
import io.trivet.local.cluster.NodeCommandLine;
import io.trivet.local.cluster.NodeProcess;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.DirectoryCache;
import io.trivet.postgres.FileTrees;
import io.trivet.postgres.PostgresServer;
import io.trivet.postgres.ProcessControl;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A local cluster for the test kit, on free ports and in a temporary directory. Closing it leaves nothing behind. */
final class DisposableCluster implements AutoCloseable {
    private final TestKitSpec spec;
    private final Cancellation cancellation;
    private final PortReservation ports;
    private final ClusterDirectory directory;
    private final LocalCluster cluster;
    private final List<NodeProcess> nodes;
    private final TestKitRequests requests;
    private boolean hadFault;

    DisposableCluster(TestKitSpec spec, Cancellation cancellation) throws IOException {
        this.spec = spec;
        this.cancellation = cancellation;
        this.ports = PortReservation.of(spec);
        this.directory = ClusterDirectory.at(Files.createTempDirectory("trivet-test"));
        DirectoryCache.makeWorldReadable(directory.path());
        this.cluster = new LocalCluster(
                directory, ports.spec(), NodeCommandLine.ofThisProcess(), spec::nodeSettings, spec.postgresSettings());
        this.nodes = cluster.nodes();
        this.requests = new TestKitRequests(cluster.security(), nodes, spec.token(), cancellation);
    }

    /** Starts all nodes on copies of a cached database, and returns their addresses and log files by name. */
    Map<String, String> start(DirectoryCache cache) throws IOException {
        startOn(cache.get("empty", this::createEmptyDatabase));
        Map<String, String> description = new LinkedHashMap<>();
        for (NodeProcess node : nodes) {
            JsonObject json = cluster.security()
                    .clientCredentials()
                    .put("url", node.address())
                    .put("log", node.log().toString());
            cluster.postgresOf(node.name())
                    .ifPresent(
                            postgres -> json.put("postgres", postgres.access().url()));
            json.forEach(field -> description.put(
                    node.name() + "." + field.getKey(), field.getValue().toString()));
        }
        return description;
    }

    private void createEmptyDatabase(Path target) {
        PostgresServer server = PostgresServer.in(target, spec.postgresSettings());
        server.start();
        server.stop();
    }

    private void startOn(Path database) {
        cluster.security()
                .prepareCertificates(nodes.stream().map(NodeProcess::spec).toList());
        cluster.security().prepareToken();
        nodes.forEach(node -> cluster.postgresOf(node.name())
                .ifPresent(postgres ->
                        PostgresServer.in(database).copyTo(postgres.server().home())));
        if (nodes.size() == 1) {
            // Java takes longer to start than PostgreSQL, so it goes first.
            nodes.get(0).start();
        }
        startAll();
    }

    private void startAll() {
        try {
            starter().startInParallel(List.copyOf(nodes));
            starter().awaitReady(List.copyOf(nodes));
            requests.awaitHealthy();
        } catch (UserError e) {
            // The log files are about to be deleted. The message already has the log of a node that has exited.
            throw new UserError(e.getMessage()
                    + nodes.stream()
                            .filter(ManagedProcess::isRunning)
                            .map(node ->
                                    "\nLast lines of the log of " + node.name() + ":\n" + ClusterStarter.logTail(node))
                            .collect(Collectors.joining()));
        }
    }

    private ClusterStarter starter() {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        return new ClusterStarter(cluster, new Terminal(nowhere, nowhere), cancellation);
    }

    TestKitRequests requests() {
        return requests;
    }

    void pause(String node) {
        hadFault = true;
        cluster.process(node).osProcess().ifPresent(ProcessControl::pause);
    }

    void resume(String node) {
        cluster.process(node).osProcess().ifPresent(ProcessControl::unpause);
    }

    void kill(String node) {
        hadFault = true;
        cluster.process(node).osProcess().ifPresent(process -> process.kill(ManagedProcess.STOP_TIMEOUT));
    }

    /** Does not wait while another worker is paused or killed, because the node may need that worker. */
    void restart(String name) {
        kill(name);
        List<ManagedProcess> node = List.of(cluster.process(name));
        boolean othersRun = nodes.stream()
                .filter(other -> other.spec().isWorker() && !other.name().equals(name))
                .allMatch(NodeProcess::canRespond);
        starter().startWithoutWaiting(node);
        if (othersRun) {
            starter().awaitReady(node);
        }
    }

    void heal() {
        if (hadFault || !nodes.stream().allMatch(ManagedProcess::isRunning)) {
            nodes.forEach(node -> resume(node.name()));
            startAll();
            hadFault = false;
        }
    }

    @Override
    public void close() throws IOException {
        try (ports;
                requests) {
            LocalCluster.runInParallel(nodes.stream().map(node -> () -> destroy(node.name())));
            FileTrees.delete(directory.path());
        }
    }

    private void destroy(String node) {
        try {
            kill(node);
        } finally {
            // A killed PostgreSQL server would leave its shared memory behind.
            cluster.postgresOf(node).ifPresent(postgres -> postgres.server().stopImmediately());
        }
    }
}
