package io.trivet.deploy.walk;

import io.trivet.deploy.walk.HostShell.Result;
import io.trivet.postgres.LocalProcess;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster that deploy/local runs, in a directory and on ports of its own. Workers come and go. */
final class LocalTestCluster implements ClusterUnderTest {
    /** Of a worker that was taken in all the same. */
    private static final Pattern UNFINISHED = Pattern.compile(" did not start\\.|Still starting");

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(20);
    private static final Pattern PROCESS = Pattern.compile("process (\\d+)");

    static final List<String> PROGRAM =
            List.of(Path.of("local").toAbsolutePath().toString());

    private final LocalCliDriver local;
    private final Path directory;
    private final Path data;
    private final int controllers;
    private final int port;
    private final WorkerSet workerSet;
    private final boolean clocks;
    private boolean closed;

    LocalTestCluster(int controllers, int workers) throws IOException {
        this(controllers, workers, PROGRAM, false);
    }

    /**
     * @param program what is to be typed instead of deploy/local
     * @param clocks whether it makes nodes whose clocks can be set
     */
    LocalTestCluster(int controllers, int workers, List<String> program, boolean clocks) throws IOException {
        this.clocks = clocks;
        this.controllers = controllers;
        this.port = FreePorts.findBasePort(controllers);
        this.workerSet = new WorkerSet(port, workers);
        directory = Files.createTempDirectory("trivet-walk").toRealPath();
        // PostgreSQL, which does not run as root, has to pass through.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        data = directory.resolve("data");
        local = new LocalCliDriver(program, data);
        // For a walk that is ended before its end.
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    @Override
    public List<NodeUnderTest> nodes() {
        return Stream.concat(controllers().stream(), workers().stream()).toList();
    }

    @Override
    public List<NodeUnderTest> controllers() {
        return IntStream.range(0, controllers)
                .mapToObj(i -> new NodeUnderTest("c" + (i + 1), port + i * FreePorts.CONTROLLER_PORT_STEP))
                .toList();
    }

    List<NodeUnderTest> workers() {
        return workerSet.all();
    }

    NodeUnderTest node(String name) {
        return nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no node " + name));
    }

    @Override
    public List<String> workersWithData() {
        return workerSet.withData();
    }

    /** Whether there are ports for one more. */
    boolean hasRoom() {
        return workerSet.hasRoom();
    }

    private Path postgres(String worker) {
        return data.resolve(ClusterUnderTest.databaseOf(worker));
    }

    @Override
    public PostgresAccess postgresOf(String worker) {
        return PostgresServer.in(postgres(worker)).access();
    }

    @Override
    public String location() {
        return data + ", ports from " + port;
    }

    // ---------------------------------------------------------------- commands

    @Override
    public void start() {
        run(
                "-d",
                "--port",
                Integer.toString(port),
                "--workers",
                Integer.toString(workerSet.all().size()),
                "--controllers",
                Integer.toString(controllers));
    }

    /** Another worker; returns when it serves. */
    NodeUnderTest add() {
        run("add");
        return workerSet.grow();
    }

    /** The same, among faults. One that was taken in, but did not start in time, is started again. */
    NodeUnderTest addWithRetries(Duration limit) {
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

    /** What is refused or fails is tried again. */
    void retry(Duration limit, Runnable command) {
        local.retry(limit, command);
    }

    /** Drains what is not drained yet. */
    void remove(String worker) {
        run("remove", worker);
        workerSet.remove(worker);
    }

    /** A worker together with its database, both for good. */
    void lose(String worker) {
        run("kill", worker, ClusterUnderTest.databaseOf(worker));
        workerSet.lose(worker);
    }

    /** By a new one with an empty database; returns when that serves. */
    void replace(String worker) {
        run("replace", "-d", worker);
        workerSet.replace(worker);
    }

    /** SIGKILL within the moment: a command takes longer than many a change that is to be interrupted by it. */
    void killDirectly(String name) {
        ProcessFaults.process(data.resolve(name)).ifPresent(process -> process.kill(KILL_TIMEOUT));
    }

    @Override
    public void pause(List<String> names) {
        names.forEach(name -> ProcessFaults.process(data.resolve(name)).ifPresent(LocalProcess::pause));
    }

    @Override
    public void unpause(List<String> names) {
        names.forEach(name -> ProcessFaults.process(data.resolve(name)).ifPresent(LocalProcess::unpause));
    }

    @Override
    public void kill(List<String> names) {
        names.forEach(this::killDirectly);
    }

    @Override
    public void start(List<String> names) {
        run(Stream.concat(Stream.of("start"), names.stream()).toArray(String[]::new));
    }

    @Override
    public Optional<BiConsumer<String, Integer>> clocks() {
        return clocks ? Optional.of((node, seconds) -> ClockOffset.set(data.resolve(node), seconds)) : Optional.empty();
    }

    /** As typed; it has to succeed. */
    void run(String... arguments) {
        local.run(arguments);
    }

    @Override
    public Optional<BiConsumer<String, Boolean>> disks() {
        return Files.isExecutable(ProcessFaults.PRLIMIT) ? Optional.of(this::setDisk) : Optional.empty();
    }

    private void setDisk(String database, boolean full) {
        ProcessFaults.setDiskFull(data.resolve(database), full);
        if (!full && ProcessFaults.process(data.resolve(database)).isEmpty()) {
            run("start", database);
        }
    }

    // ---------------------------------------------------------------- all of it

    @Override
    public int killEverything() {
        List<ProcessHandle> all = processes();
        all.forEach(ProcessHandle::destroyForcibly);
        Waits.until(
                "the end of all processes",
                KILL_TIMEOUT,
                () -> Optional.of(local.tryRun("status").text())
                        .filter(status -> PROCESS.matcher(status).find()));
        return all.size();
    }

    /** With those that they have started. */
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
            diagnostics.copy(node.name() + ".log", data.resolve(node.name()).resolve("log"));
            diagnostics.saveStatus(node);
        }
        for (NodeUnderTest worker : workers()) {
            diagnostics.copy(
                    worker.name() + "-postgres.log",
                    PostgresServer.in(postgres(worker.name())).log());
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (local.tryRun("down").code() != 0) {
            processes().forEach(ProcessHandle::destroyForcibly);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The workers of a local cluster, which come and go; safe for many threads. */
    static final class WorkerSet {
        private final int port;
        private final Set<Integer> workers = new TreeSet<>();
        private final Set<Integer> lost = new TreeSet<>();
        private int last;

        /** @param port of the first controller, which theirs follow */
        WorkerSet(int port, int count) {
            this.port = port;
            for (int i = 0; i < count; i++) {
                grow();
            }
        }

        private NodeUnderTest node(int number) {
            return new NodeUnderTest("w" + number, port + number);
        }

        private static int number(String worker) {
            return Integer.parseInt(worker.substring(1));
        }

        /** No number is used twice. */
        synchronized NodeUnderTest grow() {
            workers.add(++last);
            return node(last);
        }

        synchronized boolean hasRoom() {
            return last < FreePorts.MAX_WORKERS;
        }

        synchronized void remove(String worker) {
            workers.remove(number(worker));
        }

        synchronized void lose(String worker) {
            lost.add(number(worker));
        }

        synchronized void replace(String worker) {
            lost.remove(number(worker));
        }

        synchronized List<NodeUnderTest> all() {
            return workers.stream().map(this::node).toList();
        }

        /** Those that have their data. */
        synchronized List<String> withData() {
            return workers.stream()
                    .filter(number -> !lost.contains(number))
                    .map(number -> "w" + number)
                    .toList();
        }
    }
}
