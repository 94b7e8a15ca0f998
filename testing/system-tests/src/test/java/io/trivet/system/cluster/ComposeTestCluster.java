package io.trivet.system.cluster;

import io.trivet.fixture.SelfCheckFailures;
import io.trivet.fixture.TestRun;
import io.trivet.local.tools.HttpAccess;
import io.trivet.node.ClusterNode;
import io.trivet.postgres.PostgresAccess;
import io.trivet.system.cluster.HostShell.Result;
import io.trivet.system.support.TimedWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the containers of compose.yaml with a separate project name and separate ports. */
public final class ComposeTestCluster implements ClusterUnderTest {
    private static final String PROJECT = "trivet-chaos";
    /** One digit is appended: 0 for the controller, 1 and up for the workers. */
    private static final int PORT_PREFIX = 870;

    private static final int WORKERS = 4;
    private static final int POSTGRES_PORT = 5_432;
    private static final String POSTGRES = "trivet";
    private static final Duration TIMEOUT = Duration.ofSeconds(240);
    private static final Duration PAUSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);

    private final HostShell shell = new HostShell(Map.of("TRIVET_PORTS", Integer.toString(PORT_PREFIX)), TIMEOUT);
    private final Map<String, String> containers = new ConcurrentHashMap<>();
    private boolean closed;

    public ComposeTestCluster() {
        // Clean up even if the test is interrupted.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    private String compose(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "docker",
                "compose",
                "-p",
                PROJECT,
                "-f",
                TestRun.ROOT.resolve("compose.yaml").toString()));
        command.addAll(List.of(arguments));
        return shell.run(command);
    }

    private String docker(String action, List<String> names) {
        List<String> command = new ArrayList<>(List.of("docker", action));
        names.forEach(name -> command.add(containers.get(name)));
        return shell.run(command);
    }

    @Override
    public String location() {
        return "the containers of " + PROJECT + ", ports from " + PORT_PREFIX + "0";
    }

    @Override
    public List<NodeUnderTest> controllers() {
        return List.of(new NodeUnderTest("c1", PORT_PREFIX * 10));
    }

    @Override
    public List<NodeUnderTest> nodes() {
        return Stream.concat(
                        controllers().stream(),
                        IntStream.rangeClosed(1, WORKERS)
                                .mapToObj(i -> new NodeUnderTest("w" + i, PORT_PREFIX * 10 + i)))
                .toList();
    }

    @Override
    public List<String> workersWithData() {
        return IntStream.rangeClosed(1, WORKERS).mapToObj(i -> "w" + i).toList();
    }

    private List<String> names() {
        return Stream.concat(
                        nodes().stream().map(NodeUnderTest::name),
                        workersWithData().stream().map(ClusterUnderTest::databaseOf))
                .toList();
    }

    @Override
    public PostgresAccess postgresOf(String worker) {
        String database = ClusterUnderTest.databaseOf(worker);
        String password = shell.run("docker", "exec", containers.get(database), "cat", "/secrets/postgres/password");
        return new PostgresAccess(addressOf(database), POSTGRES_PORT, POSTGRES, POSTGRES, password);
    }

    /** The address can change whenever the container starts. */
    private String addressOf(String name) {
        return shell.run(
                "docker",
                "inspect",
                "-f",
                "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}",
                containers.get(name));
    }

    @Override
    public void start() {
        if (containers.isEmpty()) {
            compose("up", "-d", "--build");
            names().forEach(name -> containers.put(name, compose("ps", "-q", name)));
        } else {
            start(names());
        }
        TimedWait.until(
                "waiting for all nodes to be ready",
                READY_TIMEOUT,
                () -> nodes().stream()
                        .filter(node -> shell.tryRun(List.of(
                                                "curl",
                                                "-fsS",
                                                "-m",
                                                "2",
                                                "127.0.0.1:" + node.port() + "/health/ready"))
                                        .code()
                                != 0)
                        .findFirst()
                        .map(node -> node + " is not ready."));
    }

    @Override
    public int killEverything() {
        kill(names());
        return names().size();
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            // Containers cannot write to the log that SelfCheckFailures reads.
            containers.keySet().stream()
                    .flatMap(name -> logOf(name).lines())
                    .filter(line -> line.contains(ClusterNode.VIOLATION_MESSAGE) || line.contains(" UNREPAIRABLE "))
                    .forEach(SelfCheckFailures::add);
            compose("--profile", "grow", "down", "-v", "-t", "2");
        }
    }

    @Override
    public void pause(List<String> names) {
        names.forEach(this::pause);
    }

    /** Retries, because pausing a busy container can fail and leave it partly paused. */
    private void pause(String name) {
        TimedWait.until("pausing " + name, PAUSE_TIMEOUT, () -> {
            Result result = shell.tryRun(List.of("docker", "pause", containers.get(name)));
            boolean paused = result.code() == 0 || result.text().contains("already paused");
            return paused ? Optional.empty() : Optional.of(result.text());
        });
    }

    @Override
    public void unpause(List<String> names) {
        docker("unpause", names);
    }

    @Override
    public void kill(List<String> names) {
        docker("kill", names);
    }

    @Override
    public void start(List<String> names) {
        docker("start", names);
    }

    @Override
    public Optional<ClusterUnderTest.Network> network() {
        return IpTables.isAvailable() ? Optional.of(new IpTables(this::addressOf)) : Optional.empty();
    }

    private String logOf(String name) {
        return shell.tryRun(List.of("docker", "logs", containers.get(name))).text();
    }

    @Override
    public void saveDiagnostics(Path location) throws IOException {
        FailureDiagnostics diagnostics = new FailureDiagnostics(location);
        for (String name : names()) {
            Files.writeString(location.resolve(name + ".log"), logOf(name));
        }
        for (NodeUnderTest node : nodes()) {
            diagnostics.saveStatus(node, HttpAccess.PLAIN);
        }
    }
}
