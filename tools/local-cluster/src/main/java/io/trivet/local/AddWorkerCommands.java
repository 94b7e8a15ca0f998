package io.trivet.local;

import io.trivet.api.ClusterStatus;
import io.trivet.api.ClusterVerdict;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.cluster.ManagedProcess;
import io.trivet.local.cluster.NodeSpec;
import io.trivet.local.tools.UserError;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code add} and {@code replace}, which both start workers with an empty database. */
final class AddWorkerCommands {
    private AddWorkerCommands() {}

    abstract static class StartsWorkers extends LocalCommand {

        private LocalCluster cluster;
        List<NodeSpec> started;

        final void start(LocalCluster changed, List<NodeSpec> workers) {
            cluster = changed;
            started = workers;
            terminal.print("Starting:");
            runStep(context.starter(cluster)::startInParallel);
        }

        /** Call this method without the lock, because the user may have to start other workers for a quorum. */
        final void awaitReady() {
            runStep(context.starter(cluster)::awaitReady);
        }

        private void runStep(Consumer<List<ManagedProcess>> step) {
            try {
                step.accept(started.stream()
                        .map(NodeSpec::name)
                        .map(cluster::process)
                        .toList());
            } catch (RuntimeException e) {
                terminal.printError(describeUnfinishedStart());
                throw e;
            }
        }

        private String describeUnfinishedStart() {
            List<NodeSpec> exited = started.stream()
                    .filter(worker -> !cluster.process(worker.name()).isRunning())
                    .toList();
            if (exited.isEmpty()) {
                return "Still starting in the background: " + NodeSpec.joinNames(started, ", ")
                        + ". Check the progress with " + context.hint("status") + ".";
            }
            String names = NodeSpec.joinNames(exited, " ");
            return names + " did not start. Retry with " + context.hint("start " + names) + ", or give up with "
                    + context.hint("remove " + names) + ".";
        }
    }

    @Command(
            name = "add",
            customSynopsis = "add [-n N]",
            description = {"Adds one worker, or N workers.", "Workers are numbered automatically."})
    static final class Add extends StartsWorkers {

        private static final int MAX_ADDED_AT_ONCE = 9;
        private static final String PORT_ADVICE =
                "Stop that program, or move the cluster to other ports with 'down' and then 'up --port N'.";

        @Option(names = "-n", paramLabel = "N", description = "The number of new workers. Default: 1.")
        int count = 1;

        @Override
        int run() {
            if (count < 1 || count > MAX_ADDED_AT_ONCE) {
                throw UserError.usage(
                        "You can add 1 to " + MAX_ADDED_AT_ONCE + " workers at a time, not " + count + ".");
            }
            warnOfIgnoredSettings();
            directory.withLock(this::add);
            awaitReady();
            terminal.println("Added " + NodeSpec.joinNames(started, ", ")
                    + ". The cluster is rebalancing its data; check the progress with " + context.hint("status") + ".");
            ClusterSpec spec = directory.readSpec();
            if (spec.withRaisedReplicas().replicas() > spec.replicas()) {
                suggestControllerRestart(spec.withRaisedReplicas());
            }
            return 0;
        }

        private void add() {
            ClusterSpec before = directory.readSpec();
            if (!context.cluster(before).isAnyRunning()) {
                throw new UserError("Cannot add a worker: the cluster in " + directory.path()
                        + " is not running. Start it with " + context.hint("up -d") + ".");
            }
            ClusterSpec spec = before.with(before.workers().plus(count));
            List<NodeSpec> added = spec.nodes().stream()
                    .filter(node -> !before.nodes().contains(node))
                    .toList();
            directory.checkFreeSpace(count * ClusterDirectory.NEW_WORKER_MEGABYTES);
            context.checkPortsFree(added, PORT_ADVICE);
            context.cluster(spec).security().prepareCertificates(added);
            directory.writeSpec(spec);
            start(context.cluster(spec), added);
        }

        /** The restart is left to the user, because it interrupts the controllers' clients. */
        private void suggestControllerRestart(ClusterSpec spec) {
            String controllers = NodeSpec.joinNames(spec.controllerNodes(), " ");
            terminal.println("Each key has only one replica, but there are now enough workers for " + spec.replicas()
                    + ". To create the other replicas, restart the controllers:");
            terminal.println("  " + context.commandLine("kill " + controllers) + " && "
                    + context.commandLine("start " + controllers));
        }
    }

    @Command(
            name = "replace",
            customSynopsis = "replace WORKER [-d]",
            description = "Deletes a worker's database, and refills it from the other workers.")
    static final class Replace extends StartsWorkers {

        @Parameters(
                arity = "1..*",
                paramLabel = "WORKER",
                hideParamSyntax = true,
                description = "A worker, such as w2.")
        private List<String> names;

        @Option(names = "-d", description = "Lets the copying continue in the background.")
        private boolean background;

        @Mixin
        private Confirmation confirmation;

        @Override
        int run() {
            List<NodeSpec> workers = context.workers(names);
            if (workers.size() != 1) {
                throw UserError.usage(
                        "Replace workers one at a time. Two workers may hold the only replicas of a key.");
            }
            NodeSpec worker = workers.get(0);
            warnOfIgnoredSettings();
            try (LocalClient client = LocalClient.of(context.cluster())) {
                confirm(confirmation, "replace", plan(worker.name(), client));
                ClusterStatus overview = client.overview();
                awaitSafeToDelete(worker.name(), overview, client);
                directory.withLock(() -> restartEmpty(worker));
                awaitReady();
                if (!background) {
                    int oldNumber = overview.worker(worker.name())
                            .map(old -> old.storage().number())
                            .orElse(-1);
                    awaitRefill(worker.name(), oldNumber, client);
                }
            }
            return 0;
        }

        private CommandPlan plan(String name, LocalClient client) {
            JsonObject cluster = client.call(trivet -> trivet.admin().cluster());
            return CommandPlan.of(true, "This deletes the database of " + name + ", once the others have all keys.")
                    .and(ClusterVerdict.of(cluster.getMap()).damagedWorkers().stream()
                            .filter(other -> !other.equals(name))
                            .map(other -> "Warning: " + other + " is damaged, and " + name
                                    + " may have the only good copy of some keys."));
        }

        /** Returns once the other workers hold all data, and fails if they cannot. */
        private void awaitSafeToDelete(String name, ClusterStatus overview, LocalClient client) {
            if (overview.replicas() < 2) {
                throw new UserError("Cannot replace " + name + ": it holds the only replica of its keys."
                        + " Nothing was changed. Use 'add' and then 'remove " + name + "' instead.");
            }
            for (ClusterStatus.Node other : overview.workers()) {
                if (!other.name().equals(name)
                        && !other.storage().membership().equals("removed")
                        && !other.isServing()) {
                    throw new UserError("Cannot replace " + name + " while " + other.name() + " is not healthy ("
                            + other.status() + "): the two may hold the only replicas of a key."
                            + " Nothing was changed. Start or remove " + other.name() + ", then try again.");
                }
            }
            boolean isUp =
                    overview.worker(name).filter(ClusterStatus.Node::isServing).isPresent();
            client.awaitMoves(
                    context,
                    "Replicating:",
                    now -> now.partitions().moving()
                            + now.partitions().unavailable()
                            + (isUp ? now.partitions().underReplicated() : 0),
                    name + " was not replaced, because some partitions still lack replicas. Try again later.");
        }

        private void restartEmpty(NodeSpec worker) {
            LocalCluster cluster = context.cluster();
            cluster.security().prepareCertificates(List.of(worker));
            cluster.stopWorker(worker.name());
            directory.deleteWorker(worker);
            ClusterSpec spec = directory.readSpec();
            directory.writeSpec(spec.with(spec.workers().markReplaced(worker.number())));
            terminal.println("Deleted the database of " + worker.name() + ".");
            start(cluster, List.of(worker));
        }

        private void awaitRefill(String name, int oldNumber, LocalClient client) {
            client.awaitMoves(
                    context,
                    "Copying:",
                    now -> unfinished(now.partitions()) + (hasRejoined(now, name, oldNumber) ? 0 : 1),
                    "Copying data to " + name + " continues in the background. Check the progress with "
                            + context.hint("status") + ".");
            terminal.println("Replaced " + name + ". All partitions are fully replicated again.");
        }

        private static int unfinished(ClusterStatus.Partitions partitions) {
            return partitions.underReplicated() + partitions.moving() + partitions.waiting();
        }

        /** The replacement keeps the worker's name, but gets a higher number in the cluster map. */
        private static boolean hasRejoined(ClusterStatus overview, String name, int oldNumber) {
            return overview.worker(name)
                    .map(ClusterStatus.Node::storage)
                    .filter(now -> now.number() > oldNumber && (now.replicas() > 0 || now.mapVoter()))
                    .isPresent();
        }
    }
}
