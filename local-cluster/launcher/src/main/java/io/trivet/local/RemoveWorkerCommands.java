package io.trivet.local;

import io.trivet.client.TrivetException;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code drain}, {@code undrain} and {@code remove}. */
final class RemoveWorkerCommands {
    private RemoveWorkerCommands() {}

    abstract static class OnWorkers extends LocalCommand {

        @Parameters(arity = "1..*", paramLabel = "WORKER", description = "A worker, such as w2.")
        private List<String> names;

        LocalClient client;

        abstract void run(List<NodeSpec> workers);

        @Override
        final int run() {
            List<NodeSpec> workers = context.workers(names);
            try (LocalClient opened = LocalClient.of(context.cluster())) {
                client = opened;
                run(workers);
            }
            return 0;
        }

        /** Returns the version of the cluster map that includes all the changes. */
        final long startDraining(List<NodeSpec> workers) {
            long mapVersion = 0;
            for (NodeSpec worker : workers) {
                mapVersion = Math.max(mapVersion, client.send(admin -> admin.drain(worker.name())));
            }
            return mapVersion;
        }

        final void awaitDrained(List<NodeSpec> workers, long mapVersion) {
            client.awaitMoves(
                    context,
                    "Draining:",
                    overview -> overview.remainingAsOf(mapVersion, replicaCount(overview, workers)),
                    LocalClient.MOVE_STALL_TIMEOUT,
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
    }

    @Command(
            name = "drain",
            customSynopsis = "drain WORKER... [-d]",
            description = "Moves all data off workers, but keeps them running.")
    static final class Drain extends OnWorkers {

        @Option(names = "-d", description = "Lets the drain continue in the background, as it does after Ctrl-C.")
        private boolean background;

        @Override
        void run(List<NodeSpec> workers) {
            long mapVersion = startDraining(workers);
            workers.forEach(worker -> terminal.println("Draining " + worker.name() + ". It keeps serving requests."));
            if (!background) {
                awaitDrained(workers, mapVersion);
            }
        }
    }

    @Command(
            name = "undrain",
            customSynopsis = "undrain WORKER...",
            description = "Lets drained workers store data again.")
    static final class Undrain extends OnWorkers {

        @Override
        void run(List<NodeSpec> workers) {
            for (NodeSpec worker : workers) {
                client.send(admin -> admin.undrain(worker.name()));
                terminal.println(worker.name() + " can store data again.");
            }
        }
    }

    @Command(
            name = "remove",
            customSynopsis = "remove WORKER...",
            description = "Drains workers, stops them and deletes their databases.")
    static final class Remove extends OnWorkers {

        private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
        private static final Duration FAILURE_DETECTION_TIMEOUT = Duration.ofSeconds(20);

        @Override
        void run(List<NodeSpec> workers) {
            ClusterOverview overview = client.overview();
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
                awaitDrained(alive, startDraining(alive));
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
            long startNanos = System.nanoTime();
            // The cluster refuses the removal of a dead worker until it has detected the failure.
            boolean mayRetry = !isAlive;
            while (!tryRemove(worker, mayRetry)) {
                boolean seenAsDown = client.overview()
                        .worker(worker.name())
                        .filter(ClusterOverview.Worker::isDown)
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
            directory.writeSpec(after);
            directory.deleteWorker(worker);
        }
    }
}
