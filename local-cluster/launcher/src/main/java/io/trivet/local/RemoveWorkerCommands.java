package io.trivet.local;

import io.trivet.local.ClusterApiClient.Response;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.List;

/** The commands {@code drain}, {@code undrain} and {@code remove}. */
final class RemoveWorkerCommands {
    private static final String REJECTED = "command-refused";
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration FAILURE_DETECTION_TIMEOUT = Duration.ofSeconds(20);

    private final CommandContext context;
    private final Terminal terminal;
    private final ClusterApiClient api;

    RemoveWorkerCommands(CommandContext context) {
        this.context = context;
        this.terminal = context.terminal();
        this.api = context.apiClient();
    }

    private static String path(NodeSpec worker) {
        return "/v1/workers/" + worker.name();
    }

    void drain() {
        List<NodeSpec> workers = context.namedWorkers();
        long mapVersion = postForEach(workers, "/drain");
        workers.forEach(worker -> terminal.println("Draining " + worker.name() + ". It keeps serving requests."));
        if (!context.options().background()) {
            awaitDrained(workers, mapVersion);
        }
    }

    void undrain() {
        List<NodeSpec> workers = context.namedWorkers();
        postForEach(workers, "/undrain");
        workers.forEach(worker -> terminal.println(worker.name() + " can store data again."));
    }

    /** Returns the version of the cluster map that includes all the changes. */
    private long postForEach(List<NodeSpec> workers, String action) {
        long mapVersion = 0;
        for (NodeSpec worker : workers) {
            Response response = api.sendCommand("POST", path(worker) + action).requireAccepted();
            mapVersion = Math.max(mapVersion, response.mapVersion());
        }
        return mapVersion;
    }

    private void awaitDrained(List<NodeSpec> workers, long mapVersion) {
        new ProgressDisplay(context, api)
                .await(
                        "Draining:",
                        overview -> overview.remainingAsOf(mapVersion, replicaCount(overview, workers)),
                        "Draining continues in the background. Check the progress with " + context.hint("status")
                                + ", or cancel it with " + context.hint("undrain " + NodeSpec.joinNames(workers, " "))
                                + ".");
        terminal.println("Drained " + NodeSpec.joinNames(workers, ", ") + ".");
    }

    private static int replicaCount(ClusterOverview overview, List<NodeSpec> workers) {
        return workers.stream()
                .map(NodeSpec::name)
                .mapToInt(overview::replicaCount)
                .sum();
    }

    void remove() {
        List<NodeSpec> workers = context.namedWorkers();
        ClusterOverview overview = api.fetchOverview();
        // Only workers that are running and belong to the cluster can be drained.
        List<NodeSpec> alive = workers.stream()
                .filter(worker -> context.cluster().process(worker.name()).isRunning())
                .filter(worker -> overview.worker(worker.name())
                        .filter(known -> !known.isRemoved())
                        .isPresent())
                .toList();
        workers.stream()
                .filter(worker -> !alive.contains(worker))
                .forEach(dead -> checkNotNeeded(dead.name(), overview));
        if (!alive.isEmpty()) {
            awaitDrained(alive, postForEach(alive, "/drain"));
        }
        workers.forEach(worker -> remove(worker, alive.contains(worker)));
    }

    private void checkNotNeeded(String name, ClusterOverview overview) {
        if (overview.unavailable() > 0 && overview.replicaCount(name) > 0) {
            throw new UserError("Cannot remove " + name
                    + ": unavailable partitions may need its data. Nothing was changed.\n"
                    + overview.outageReason().map(reason -> reason + "\n").orElse("") + "Start the worker with "
                    + context.hint("start " + name) + ". If it is permanently lost, run "
                    + context.hint("recover --lost " + name) + ".");
        }
    }

    private void remove(NodeSpec worker, boolean isAlive) {
        Response response = api.sendCommand("DELETE", path(worker));
        if (!isAlive && response.isProblem(REJECTED)) {
            response = retryUntilSeenAsDown(worker, response);
        }
        // The cluster does not know a worker that never managed to join.
        if (!response.isProblem("no-such-worker")) {
            response.requireAccepted();
        }
        context.directory().withLock(() -> stopAndDelete(worker));
        terminal.println("Removed " + worker.name() + " and deleted its database.");
    }

    /** The cluster rejects the removal of a dead worker until it has detected the failure. */
    private Response retryUntilSeenAsDown(NodeSpec worker, Response rejection) {
        Response response = rejection;
        boolean seenAsDown = false;
        long startNanos = System.nanoTime();
        while (response.isProblem(REJECTED)
                && !seenAsDown
                && System.nanoTime() - startNanos < FAILURE_DETECTION_TIMEOUT.toNanos()) {
            seenAsDown = api.fetchOverview()
                    .worker(worker.name())
                    .filter(ClusterOverview.Worker::isDown)
                    .isPresent();
            context.cancellation().sleep(RETRY_INTERVAL);
            response = api.sendCommand("DELETE", path(worker));
        }
        return response;
    }

    private void stopAndDelete(NodeSpec worker) {
        ClusterDirectory directory = context.directory();
        // Read the spec again: other commands may have changed it during the drain.
        ClusterSpec before = directory.readSpec();
        ClusterSpec after = before.with(before.workers().without(worker.number()));
        context.cluster(before).stopWorker(worker.name());
        directory.writeSpec(after);
        directory.deleteWorker(worker);
    }
}
