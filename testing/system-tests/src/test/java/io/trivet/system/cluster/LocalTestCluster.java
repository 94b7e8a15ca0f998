package io.trivet.system.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.fixture.SelfCheckFailures;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.TlsMode;
import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.LocalPorts;
import io.trivet.postgres.FileTrees;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import io.trivet.postgres.ProcessControl;
import io.trivet.system.cluster.HostShell.Result;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a cluster with deploy/local, in a temporary directory and on free ports. */
public final class LocalTestCluster implements ClusterUnderTest {
    /** Matches the output of an {@code add} that registered the worker but failed to start it in time. */
    private static final Pattern UNFINISHED = Pattern.compile(" did not start\\.|Still starting");

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(20);

    /** A worker waits up to a minute before it restarts its own PostgreSQL. */
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(90);

    /** Matches a running process in the output of {@code deploy/local status}. */
    private static final Pattern PROCESS = Pattern.compile(" pid (\\d+)");

    public static final List<String> PROGRAM =
            List.of(TestRun.INSTALLATION.resolve("bin/trivet").toString(), "local");

    private static final int CONTROLLER_PORT_STEP = 100;
    private static final int MAX_WORKERS = 9;
    private static final int MAX_SOAK_WORKERS = 99;
    /**
     * Keeps all derived ports below the ephemeral range. Otherwise an outgoing connection could take the port of a
     * worker that is added later.
     */
    private static final int MIN_BASE_PORT = 9_000;

    private static final int MAX_BASE_PORT = 12_500;
    private static final List<Integer> PORT_OFFSETS = List.of(0, 500, 10_000, 15_000, 20_000);
    private static final int PORT_ATTEMPTS = 50;

    private final LocalCliDriver local;
    private final Path directory;
    private final Path data;
    private final int controllers;
    private final int port;
    private final LocalWorkers workerSet;
    private final boolean clocks;
    private final boolean ownPostgres;
    private final TlsMode defaultTls;
    private boolean closed;

    public LocalTestCluster(int controllers, int workers) throws IOException {
        this(controllers, workers, PROGRAM, false, TlsMode.OFF);
    }

    /**
     * @param program deploy/local or a replacement for it
     * @param clocks whether the program includes {@link ClockOffset#PATCH}
     * @param defaultTls applies unless the system property {@code tls} is set
     */
    public LocalTestCluster(int controllers, int workers, List<String> program, boolean clocks, TlsMode defaultTls)
            throws IOException {
        this(controllers, workers, program, clocks, defaultTls, findBasePort(controllers, MAX_WORKERS), false);
    }

    private LocalTestCluster(
            int controllers,
            int workers,
            List<String> program,
            boolean clocks,
            TlsMode defaultTls,
            int port,
            boolean ownPostgres)
            throws IOException {
        this.ownPostgres = ownPostgres;
        this.defaultTls = defaultTls;
        this.clocks = clocks;
        this.controllers = controllers;
        this.port = port;
        this.workerSet = new LocalWorkers(port, workers);
        directory = Files.createTempDirectory("trivet-system-test").toRealPath();
        // PostgreSQL needs access, and runs as another user if the test runs as root.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        data = directory.resolve("data");
        local = new LocalCliDriver(program, data);
        // Clean up even if the test is interrupted.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /**
     * Returns three nodes with both roles and {@code DATA_DIR}, which support clock jumps and {@link LoopbackCut}.
     * Start all other clusters first, so that they cannot take the ports of later workers.
     */
    public static LocalTestCluster forSoak() throws IOException {
        List<String> program = PatchedLauncher.command(List.of(ClockOffset.PATCH, PatchedLauncher.WITHOUT_POSTGRES));
        int port = findBasePort(0, MAX_SOAK_WORKERS);
        LocalTestCluster cluster = new LocalTestCluster(0, 3, program, true, TlsMode.ALL, port, true);
        JsonObject settings = new JsonObject();
        for (NodeUnderTest node : new LocalWorkers(port, MAX_SOAK_WORKERS).all()) {
            Path dataDir = cluster.data.resolve(ClusterUnderTest.databaseOf(node.name()));
            settings.put(node.name(), JsonObject.of("DATA_DIR", dataDir.toString()));
        }
        LocalCliDriver.addSettings(cluster.data, settings);
        return cluster;
    }

    @Override
    public List<NodeUnderTest> nodes() {
        return Stream.concat(controllers().stream(), workers().stream()).toList();
    }

    @Override
    public List<NodeUnderTest> controllers() {
        return IntStream.range(0, controllers)
                .mapToObj(i -> new NodeUnderTest("c" + (i + 1), port + i * CONTROLLER_PORT_STEP))
                .toList();
    }

    public List<NodeUnderTest> workers() {
        return workerSet.all();
    }

    public NodeUnderTest node(String name) {
        return nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node " + name));
    }

    @Override
    public List<String> workersWithData() {
        return workerSet.withData();
    }

    /** Whether there are ports for another worker. */
    public boolean hasRoom() {
        return workerSet.lastNumber() < MAX_WORKERS;
    }

    public Path data() {
        return data;
    }

    public PostgresServer postgres(String worker) {
        return ProcessFaults.postgres(data.resolve(ClusterUnderTest.databaseOf(worker)));
    }

    @Override
    public PostgresAccess postgresOf(String worker) {
        PostgresAccess access = postgres(worker).access();
        String host = ownPostgres ? postgres(worker).home().toString() : access.host();
        return new PostgresAccess(host, access.port(), access.database(), access.user(), access.password());
    }

    @Override
    public String location() {
        return data + ", ports from " + port;
    }

    @Override
    public void start() {
        start(TlsMode.parse(System.getProperty("tls", defaultTls.text())));
    }

    public void start(TlsMode tls, String... options) {
        local.setStorageThreads(MAX_WORKERS, Integer.getInteger("threads", 1));
        String usual = "-d --tls %s --port %d --workers %d --controllers %d"
                .formatted(tls.text(), port, workerSet.all().size(), controllers);
        run(Stream.concat(Stream.of(usual.split(" ")), Stream.of(options)).toArray(String[]::new));
    }

    /** Adds a worker and waits until it is ready. */
    public NodeUnderTest add() {
        run("add");
        return workerSet.grow();
    }

    /** Adds a worker while faults are active. Restarts the worker if it was registered but has exited. */
    public NodeUnderTest addWithRetries(Duration limit) {
        local.retry(limit, () -> {
            Result result = local.tryRun("add");
            if (!UNFINISHED.matcher(result.text()).find()) {
                LocalCliDriver.assertSucceeded(result, "add");
            }
        });
        NodeUnderTest added = workerSet.grow();
        if (ProcessFaults.process(data.resolve(added.name())).isEmpty()) {
            local.retry(limit, () -> run("start", added.name()));
        }
        return added;
    }

    public void retry(Duration limit, Runnable command) {
        local.retry(limit, command);
    }

    /** Drains the worker first if necessary. */
    public void remove(String worker) {
        run("remove", "--yes", worker);
        workerSet.remove(worker);
    }

    /** Kills a worker and its database permanently. */
    public void lose(String worker) {
        String database = ClusterUnderTest.databaseOf(worker);
        if (ownPostgres) {
            kill(List.of(worker, database));
        } else {
            run("kill", worker, database);
        }
        workerSet.lose(worker);
    }

    /** Starts the worker with an empty database and waits until it is ready. */
    public void replace(String worker) {
        run("replace", "-d", "--yes", worker);
        workerSet.replace(worker);
    }

    /**
     * Sends SIGKILL without deploy/local, which often takes longer than the change that the test wants to interrupt.
     */
    public void killDirectly(String name) {
        ProcessFaults.process(data.resolve(name)).ifPresent(process -> process.kill(KILL_TIMEOUT));
    }

    public long pidOf(String name) {
        return ProcessFaults.process(data.resolve(name))
                .orElseThrow(() -> new AssertionError(name + " is not running."))
                .pid();
    }

    @Override
    public void pause(List<String> names) {
        names.forEach(name -> ProcessFaults.process(data.resolve(name)).ifPresent(ProcessControl::pause));
    }

    @Override
    public void unpause(List<String> names) {
        names.forEach(name -> ProcessFaults.process(data.resolve(name)).ifPresent(ProcessControl::unpause));
    }

    @Override
    public void kill(List<String> names) {
        names.forEach(this::killDirectly);
    }

    @Override
    public void start(List<String> names) {
        if (ownPostgres) {
            names.forEach(this::startOrAwait);
        } else {
            run(Stream.concat(Stream.of("start"), names.stream()).toArray(String[]::new));
        }
    }

    private void startOrAwait(String name) {
        if (name.startsWith("pg")) {
            Waits.within(RESTART_TIMEOUT)
                    .pollInterval(Duration.ofMillis(200))
                    .alias("the restart of " + name)
                    .until(() -> ProcessFaults.process(data.resolve(name)).isPresent());
        } else {
            run("start", name);
        }
    }

    @Override
    public Optional<BiConsumer<String, Integer>> clocks() {
        return clocks ? Optional.of((node, seconds) -> ClockOffset.set(data.resolve(node), seconds)) : Optional.empty();
    }

    /** Runs a deploy/local command, which must succeed. */
    public void run(String... arguments) {
        local.run(arguments);
    }

    @Override
    public Optional<BiConsumer<String, Boolean>> disks() {
        return Files.isExecutable(ProcessFaults.PRLIMIT) ? Optional.of(this::setDisk) : Optional.empty();
    }

    private void setDisk(String database, boolean full) {
        ProcessFaults.setDiskFull(data.resolve(database), full);
        if (!full && ProcessFaults.process(data.resolve(database)).isEmpty()) {
            start(List.of(database));
        }
    }

    @Override
    public int killEverything() {
        List<ProcessHandle> all = processes();
        assertFalse(all.isEmpty(), "found no process to kill in the output of 'status'");
        all.forEach(ProcessHandle::destroyForcibly);
        TimedWait.until(
                "waiting for all processes to exit",
                KILL_TIMEOUT,
                () -> Optional.of(local.tryRun("status").text())
                        .filter(status -> PROCESS.matcher(status).find()));
        return all.size();
    }

    /** Includes child processes. */
    private List<ProcessHandle> processes() {
        List<ProcessHandle> all = new ArrayList<>();
        Matcher matcher = PROCESS.matcher(local.tryRun("status").text());
        while (matcher.find()) {
            ProcessHandle.of(Long.parseLong(matcher.group(1))).ifPresent(process -> {
                all.add(process);
                process.descendants().forEach(all::add);
            });
        }
        return all;
    }

    @Override
    public void saveDiagnostics(Path location) throws IOException {
        FailureDiagnostics diagnostics = new FailureDiagnostics(location);
        for (NodeUnderTest node : nodes()) {
            diagnostics.copy(node.name() + ".log", logOf(node.name()));
            diagnostics.saveStatus(
                    node, LocalCluster.findAccess(data, node.port()).orElse(HttpAccess.PLAIN));
        }
        for (NodeUnderTest worker : workers()) {
            diagnostics.copy(
                    worker.name() + "-postgres.log", postgres(worker.name()).log());
        }
    }

    private Path logOf(String node) {
        return data.resolve(node).resolve("log");
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        // An orderly shutdown would hand over all partitions, which takes seconds. The data is deleted anyway.
        nodes().forEach(node -> killDirectly(node.name()));
        if (local.tryRun("down").code() != 0) {
            processes().forEach(ProcessHandle::destroyForcibly);
        }
        if (ownPostgres) {
            // A killed worker leaves its PostgreSQL running.
            workers().forEach(worker -> postgres(worker.name()).kill());
        }
        try {
            // A failed self-check fails the test only after this method has deleted the logs.
            if (!SelfCheckFailures.peek().isEmpty()) {
                saveDiagnostics(Path.of("target", "self-check-logs", Integer.toString(port)));
            }
            FileTrees.delete(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a port for the first controller such that all ports derived from it are free. */
    private static int findBasePort(int controllers, int workers) {
        for (int i = 0; i < PORT_ATTEMPTS; i++) {
            int port = ThreadLocalRandom.current().nextInt(MIN_BASE_PORT, MAX_BASE_PORT);
            if (PORT_OFFSETS.stream()
                    .flatMapToInt(offset -> IntStream.range(0, Math.max(1, controllers))
                            .map(each -> port + offset + each * CONTROLLER_PORT_STEP)
                            .flatMap(from -> IntStream.rangeClosed(from, from + workers)))
                    .allMatch(LocalPorts::isFree)) {
                return port;
            }
        }
        throw new IllegalStateException("Cannot find a free range of ports for the cluster.");
    }
}
