package io.trivet.local.cluster;

import io.trivet.local.cluster.ManagedProcess.Status;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.ProcessControl;
import io.trivet.server.GatewayServer;
import io.trivet.worker.role.WorkerExit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Starts processes of a local cluster, and prints the name of each when it becomes ready. */
public final class ClusterStarter {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(120);
    private static final Duration SLOW_START_NOTICE = Duration.ofSeconds(20);
    private static final int LOG_TAIL_LINES = 15;

    private final LocalCluster cluster;
    private final Terminal terminal;
    private final Cancellation cancellation;
    private final Set<String> announced = ConcurrentHashMap.newKeySet();

    public ClusterStarter(LocalCluster cluster, Terminal terminal, Cancellation cancellation) {
        this.cluster = cluster;
        this.terminal = terminal;
        this.cancellation = cancellation;
    }

    /**
     * Starts the whole cluster and waits until it is ready. After a failure, nothing is left running.
     *
     * @return the workers that exited because the cluster has removed them, which is not a failure
     */
    public List<String> startAll() {
        try {
            // This comes first because the controllers receive the fault server's key in their settings.
            cluster.faultServer().writeSettings();
            LocalCluster.runInParallel(
                    Stream.concat(Stream.of(cluster.faultServer()::start), startTasks(cluster.nodes())));
            pollUntilReady(cluster.nodes(), ClusterStarter::wasRemoved);
            List<String> removed = cluster.nodes().stream()
                    .filter(node -> !node.isRunning() && wasRemoved(node))
                    .map(ManagedProcess::name)
                    .toList();
            removed.forEach(cluster::stopWorker);
            return removed;
        } catch (RuntimeException e) {
            terminal.println("");
            cluster.stopAll();
            // Ctrl-C also makes child processes fail. Report the interruption instead of their errors.
            cancellation.throwIfCancelled();
            throw e;
        }
    }

    public void startInParallel(List<ManagedProcess> processes) {
        endLineOnFailure(() -> LocalCluster.runInParallel(startTasks(processes)));
    }

    /** Ends the states in which a running process never becomes ready: it is paused, or it has left the cluster. */
    public void prepare(ManagedProcess process) {
        cluster.postgresOf(process.name()).ifPresent(this::prepare);
        process.osProcess().filter(ProcessControl::isPaused).ifPresent(ProcessControl::unpause);
        if (process.status().detail().contains(GatewayServer.HAS_LEFT)) {
            process.stop();
        }
    }

    public void startWithoutWaiting(List<ManagedProcess> processes) {
        endLineOnFailure(() -> processes.forEach(this::start));
    }

    public void awaitReady(List<ManagedProcess> processes) {
        try {
            pollUntilReady(processes, process -> false);
        } finally {
            terminal.println("");
        }
    }

    private void endLineOnFailure(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            terminal.println("");
            throw e;
        }
    }

    private Stream<Runnable> startTasks(List<? extends ManagedProcess> processes) {
        return processes.stream().map(process -> () -> start(process));
    }

    /** Starts the process unless it is running. For a worker, starts its PostgreSQL server first. */
    private void start(ManagedProcess process) {
        cluster.postgresOf(process.name()).ifPresent(this::start);
        if (process.isRunning()) {
            return;
        }
        cancellation.throwIfCancelled();
        CompletableFuture<Void> notice = CompletableFuture.runAsync(
                () -> terminal.print(" (still waiting for " + process.name()
                        + ", which may be recovering from a crash; see " + process.log() + ")"),
                CompletableFuture.delayedExecutor(SLOW_START_NOTICE.toSeconds(), TimeUnit.SECONDS));
        try {
            process.start();
        } finally {
            notice.cancel(false);
        }
        if (process.status().isReady()) {
            announce(process);
        }
    }

    private void announce(ManagedProcess process) {
        if (announced.add(process.name())) {
            terminal.print(" " + process.name());
        }
    }

    private void pollUntilReady(List<? extends ManagedProcess> processes, Predicate<ManagedProcess> mayExit) {
        Map<ManagedProcess, Status> pending = new LinkedHashMap<>();
        processes.forEach(process -> pending.put(process, Status.DOWN));
        long startNanos = System.nanoTime();
        boolean explained = false;
        while (true) {
            pending.replaceAll((process, previous) -> poll(process, mayExit));
            pending.values().removeIf(status -> status.isReady() || status.isDown());
            long waitedNanos = System.nanoTime() - startNanos;
            if (pending.isEmpty()) {
                return;
            } else if (waitedNanos > READY_TIMEOUT.toNanos()) {
                throw new UserError("Not ready after " + READY_TIMEOUT.toSeconds() + " s:" + describe(pending));
            } else if (!explained && waitedNanos > SLOW_START_NOTICE.toNanos()) {
                // A worker may need other workers, which only the user can start.
                explained = true;
                terminal.println("\nWaiting up to " + READY_TIMEOUT.toSeconds() + " s for:" + describe(pending));
            }
            cancellation.sleep(POLL_INTERVAL);
        }
    }

    private Status poll(ManagedProcess process, Predicate<ManagedProcess> mayExit) {
        Status status = process.status();
        if (status.isReady()) {
            announce(process);
        }
        if (status.isDown() && !mayExit.test(process)) {
            throw new UserError(process.name() + " exited during startup. Last lines of " + process.log() + ":\n"
                    + logTail(process));
        }
        return status;
    }

    private static String describe(Map<ManagedProcess, Status> pending) {
        StringBuilder text = new StringBuilder();
        pending.forEach((process, status) -> text.append("\n  %s: %s; see %s"
                .formatted(process.name(), status.equals(Status.PAUSED) ? "paused" : status.detail(), process.log())));
        return text.toString();
    }

    private static boolean wasRemoved(ManagedProcess process) {
        return logTail(process).contains(WorkerExit.REMOVED_MESSAGE);
    }

    public static String logTail(ManagedProcess process) {
        try {
            List<String> lines = new String(Files.readAllBytes(process.log()), StandardCharsets.UTF_8)
                    // A whole stack trace would push its message out of the last lines.
                    .replaceAll("(\n\tat .*+)(?:\n\tat .*+)++", "$1")
                    .lines()
                    .toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
