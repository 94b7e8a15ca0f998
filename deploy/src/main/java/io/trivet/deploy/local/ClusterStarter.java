package io.trivet.deploy.local;

import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.Terminal;
import io.trivet.deploy.tools.UserError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The start of a cluster or of a part of it, up to the moment when it is ready. */
final class ClusterStarter implements LocalCluster.Progress {
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(100);
    /** Only a database that has much to recover takes longer. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final int LAST_LINES = 15;
    /** How a worker ends that the cluster has removed, and would end each time. */
    static final String REMOVED_MESSAGE = "this worker was removed from the cluster";

    private final LocalCluster cluster;
    private final Terminal terminal;
    private final Cancellation interruption;
    private final Duration limit;
    private final Set<String> told = ConcurrentHashMap.newKeySet();

    ClusterStarter(LocalCluster cluster, Terminal terminal, Cancellation interruption, Duration limit) {
        this.cluster = cluster;
        this.terminal = terminal;
        this.interruption = interruption;
        this.limit = limit;
    }

    /**
     * All of it, or nothing: after a failure nothing is left running. Returns the names of workers that the cluster had
     * removed, and that have ended for that reason: the others do without.
     */
    List<String> all() {
        try {
            cluster.startAll(this);
            awaitReady(cluster.nodes(), ClusterStarter::wasRemoved);
            List<String> removed = cluster.nodes().stream()
                    .filter(part -> !part.isRunning() && wasRemoved(part))
                    .map(ManagedProcess::name)
                    .toList();
            removed.forEach(cluster::end);
            return removed;
        } catch (RuntimeException e) {
            terminal.add(System.lineSeparator());
            cluster.stopAll();
            // Ctrl-C goes to the tools that we run too, and what they then say is beside the point.
            interruption.throwIfCancelled();
            throw e;
        }
    }

    private static boolean wasRemoved(ManagedProcess part) {
        return end(part.log()).contains(REMOVED_MESSAGE);
    }

    /** Some parts and what they need, which may still be starting when this returns. */
    void begin(List<ManagedProcess> parts) {
        orEndLine(() -> parts.forEach(part -> cluster.start(part, this)));
    }

    /** Waits for what was begun. */
    void finish(List<ManagedProcess> parts) {
        orEndLine(() -> awaitReady(parts));
        terminal.say("");
    }

    /** What is said of a failure begins a line of its own. */
    private void orEndLine(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            terminal.say("");
            throw e;
        }
    }

    /** Several and what they need, at the same time. */
    void some(List<ManagedProcess> parts) {
        Together.all(parts.stream().map(part -> () -> cluster.start(part, this)));
        awaitReady(parts);
    }

    @Override
    public void start(ManagedProcess part) {
        interruption.throwIfCancelled();
        CompletableFuture<Void> excuse = CompletableFuture.runAsync(
                () -> terminal.add(" (" + part.name()
                        + " is not ready yet: after a crash it recovers first; its log is " + part.log() + ")"),
                CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        try {
            part.start();
        } finally {
            excuse.cancel(false);
        }
        if (part.status().isReady()) {
            tell(part);
        }
    }

    private void tell(ManagedProcess part) {
        if (told.add(part.name())) {
            terminal.add(" " + part.name());
        }
    }

    private void awaitReady(List<ManagedProcess> parts) {
        awaitReady(parts, part -> false);
    }

    /** @param mayEnd of one that has ended, whether that is no failure */
    private void awaitReady(List<ManagedProcess> parts, Predicate<ManagedProcess> mayEnd) {
        Map<ManagedProcess, ManagedProcess.Status> waiting = new LinkedHashMap<>();
        parts.forEach(part -> waiting.put(part, ManagedProcess.Status.DOWN));
        long begun = System.nanoTime();
        while (!waiting.isEmpty()) {
            waiting.replaceAll((part, before) -> look(part, mayEnd));
            waiting.values().removeIf(condition -> condition.isReady() || condition.isDown());
            if (System.nanoTime() - begun > limit.toNanos()) {
                throw new UserError(late(waiting));
            }
            if (!waiting.isEmpty() && interruption.await(BETWEEN_LOOKS)) {
                interruption.throwIfCancelled();
            }
        }
    }

    private ManagedProcess.Status look(ManagedProcess part, Predicate<ManagedProcess> mayEnd) {
        ManagedProcess.Status condition = part.status();
        if (condition.isReady()) {
            tell(part);
        }
        if (condition.isDown() && !mayEnd.test(part)) {
            throw new UserError(
                    part.name() + " ended before it was ready. The end of " + part.log() + ":\n" + end(part.log()));
        }
        return condition;
    }

    private String late(Map<ManagedProcess, ManagedProcess.Status> waiting) {
        StringBuilder text = new StringBuilder("Not ready after " + limit.toSeconds() + " s:");
        waiting.forEach((part, condition) ->
                text.append("\n  %s %s; its log is %s".formatted(part.name(), condition.detail(), part.log())));
        return text.toString();
    }

    private static String end(Path log) {
        try {
            List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
