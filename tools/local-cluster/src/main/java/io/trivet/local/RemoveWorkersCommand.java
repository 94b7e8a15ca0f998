package io.trivet.local;

import io.trivet.api.ClusterStatus;
import io.trivet.api.TrivetException;
import io.trivet.api.impl.Plurals;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.NodeSpec;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Does what {@code trivet drain} and {@code trivet remove} do, and then deletes the processes and files of workers. */
@Command(
        name = "remove",
        customSynopsis = "remove WORKER...",
        description = "Drains workers, stops them and deletes their databases.")
final class RemoveWorkersCommand extends LocalCommand {
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration FAILURE_DETECTION_TIMEOUT = Duration.ofSeconds(20);

    @Parameters(arity = "1..*", paramLabel = "WORKER", description = "A worker, such as w2.")
    private List<String> names;

    @Mixin
    private Confirmation confirmation;

    private LocalClient client;

    @Override
    int run() {
        List<NodeSpec> workers = context.workers(names);
        try (LocalClient opened = LocalClient.of(context.cluster())) {
            client = opened;
            removeAll(workers);
        }
        return 0;
    }

    private void removeAll(List<NodeSpec> workers) {
        ClusterStatus overview = client.overview();
        // Only workers that are running and belong to the cluster can be drained.
        List<NodeSpec> alive = workers.stream()
                .filter(worker -> context.cluster().process(worker.name()).isRunning())
                .filter(worker -> overview.worker(worker.name())
                        .filter(known -> !known.storage().membership().equals("removed"))
                        .isPresent())
                .toList();
        workers.stream()
                .filter(worker -> !alive.contains(worker))
                .forEach(dead -> checkNotNeeded(dead.name(), overview));
        CommandPlan plan = CommandPlan.of(true)
                .and(workers.stream()
                        .map(worker -> "This %s %s, which holds %s, and deletes its database."
                                .formatted(
                                        alive.contains(worker) ? "drains" : "gives up",
                                        worker.name(),
                                        Plurals.count(replicaCount(overview, worker.name()), "replica"))));
        confirm(confirmation, "remove", plan);
        if (!alive.isEmpty()) {
            drain(alive);
        }
        workers.forEach(worker -> remove(worker, alive.contains(worker)));
    }

    private void drain(List<NodeSpec> workers) {
        List<String> draining = workers.stream().map(NodeSpec::name).toList();
        long mapVersion = draining.stream()
                .mapToLong(name -> client.send(admin -> admin.drain(name)))
                .max()
                .orElseThrow();
        client.awaitMoves(
                context,
                "Draining:",
                // An older cluster map cannot show the work of the drain yet.
                overview -> Math.max(
                        overview.mapVersion() < mapVersion ? 1 : 0,
                        draining.stream()
                                .mapToInt(name -> replicaCount(overview, name))
                                .sum()),
                "Draining continues in the background. Check the progress with " + context.hint("status")
                        + ". To cancel it, run: " + context.clientCommandLine("undrain WORKER"));
        terminal.println("Drained " + String.join(", ", draining) + ".");
    }

    /** Counts a replica of the cluster map too. */
    private static int replicaCount(ClusterStatus overview, String name) {
        return overview.worker(name)
                .map(worker -> worker.storage().replicas() + (worker.storage().mapVoter() ? 1 : 0))
                .orElse(0);
    }

    private void checkNotNeeded(String name, ClusterStatus overview) {
        if (overview.partitions().unavailable() > 0 && replicaCount(overview, name) > 0) {
            throw new UserError("Cannot remove " + name
                    + ": unavailable partitions may need its data. Nothing was changed.\n"
                    + overview.partitions()
                            .outage()
                            .map(reason -> reason + "\n")
                            .orElse("") + "Start the worker with "
                    + context.hint("start " + name) + ". If it is permanently lost, name all lost workers in: "
                    + context.clientCommandLine("recover " + name));
        }
    }

    private void remove(NodeSpec worker, boolean isAlive) {
        long startNanos = System.nanoTime();
        // The cluster refuses the removal of a dead worker until it has detected the failure.
        boolean mayRetry = !isAlive;
        while (!tryRemove(worker, mayRetry)) {
            boolean seenAsDown = client.overview()
                    .worker(worker.name())
                    .filter(known -> known.status().equals("DOWN"))
                    .isPresent();
            context.cancellation().sleep(RETRY_INTERVAL);
            mayRetry = !seenAsDown && System.nanoTime() - startNanos < FAILURE_DETECTION_TIMEOUT.toNanos();
        }
        directory.withLock(() -> stopAndDelete(worker));
        terminal.println("Removed " + worker.name() + " and deleted its database.");
    }

    /** Returns false after a refusal that the caller may retry, and throws all other failures. */
    private boolean tryRemove(NodeSpec worker, boolean mayRetry) {
        try {
            client.send(admin -> admin.remove(worker.name()));
        } catch (TrivetException failure) {
            if (mayRetry && failure.type().equals("command-refused")) {
                return false;
            }
            // The cluster does not know a worker that never managed to join.
            if (!failure.type().equals("no-such-worker")) {
                throw failure;
            }
        }
        return true;
    }

    private void stopAndDelete(NodeSpec worker) {
        // Read the spec again: other commands may have changed it during the drain.
        ClusterSpec before = directory.readSpec();
        ClusterSpec after = before.with(before.workers().without(worker.number()));
        context.cluster(before).stopWorker(worker.name());
        // Forget the worker first, so that nothing starts a half-deleted database.
        directory.writeSpec(after);
        directory.deleteWorker(worker);
    }
}
