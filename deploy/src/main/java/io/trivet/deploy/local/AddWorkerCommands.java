package io.trivet.deploy.local;

import io.trivet.deploy.tools.LocalPorts;
import io.trivet.deploy.tools.UserError;
import java.util.List;
import java.util.Optional;

/** Workers that come, and those that begin anew. */
final class AddWorkerCommands {
    private static final int MOST = 9;
    /** A worker's ports follow from its number, and all of them from one. */
    private static final String OTHER_PORTS =
            "End that program, or end the cluster and start it on other ports: 'up --port N'.";

    private final CommandContext work;

    AddWorkerCommands(CommandContext work) {
        this.work = work;
    }

    // ---------------------------------------------------------------- add

    void add() {
        if (!work.options().operands().isEmpty()) {
            throw UserError.usage("'add' takes no names: it counts on. For several say -n 2.");
        }
        int count = work.options().count();
        if (count < 1 || count > MOST) {
            throw UserError.usage("1 to " + MOST + " workers can be added at a time, not " + count + ".");
        }
        work.home().withLock(() -> add(count));
    }

    private void add(int count) {
        ClusterSpec before = work.home().readSpec();
        if (!work.cluster(before).isAnyRunning()) {
            throw new UserError("The cluster in " + work.home().path() + " does not run: nobody could take in another"
                    + " worker. Start it first: " + work.again() + " up -d");
        }
        ClusterSpec plan = before.with(before.workers().plus(count));
        List<NodeSpec> added = plan.nodes().stream()
                .filter(member -> !before.nodes().contains(member))
                .toList();
        work.home().checkFreeSpace(count * ClusterDirectory.MEGABYTES_AT_FIRST);
        LocalPorts.mustBeFree(added, OTHER_PORTS, work.interruption());
        work.home().keep(plan);
        LocalCluster cluster = work.cluster(plan);
        start(cluster, added);
        work.terminal()
                .say(
                        "%s a share of the partitions: '%s status' shows how far it is.",
                        added.size() == 1
                                ? added.get(0).name() + " serves now, and gets"
                                : "They serve now, and each gets",
                        work.again());
        if (plan.withRaisedReplicas().replicas() > plan.replicas()) {
            tellOfReplicas(plan.withRaisedReplicas());
        }
    }

    /** Not done by itself: clients of a controller's port would notice. */
    private void tellOfReplicas(ClusterSpec plan) {
        String controllers = CommandContext.names(
                plan.nodes().stream().filter(member -> !member.isWorker()).toList(), " ");
        work.terminal()
                .say(
                        "Each key has been on one worker, and can be on %d now. Controllers learn that when they are"
                                + " started again:%n  %s kill %s && %s start %s",
                        plan.replicas(), work.again(), controllers, work.again(), controllers);
    }

    private void start(LocalCluster cluster, List<NodeSpec> members) {
        work.terminal().add("Starting:");
        try {
            work.launch(cluster)
                    .some(members.stream()
                            .map(member -> cluster.process(member.name()))
                            .toList());
        } catch (RuntimeException e) {
            work.terminal().say("");
            work.terminal().refuse(unfinished(cluster, members));
            throw e;
        }
        work.terminal().say("");
    }

    /** One that runs may only take longer than anybody waited. */
    private String unfinished(LocalCluster cluster, List<NodeSpec> members) {
        List<NodeSpec> ended = members.stream()
                .filter(member -> !cluster.process(member.name()).isRunning())
                .toList();
        if (ended.isEmpty()) {
            return CommandContext.names(members, " ") + " is not ready yet, and goes on starting: '" + work.again()
                    + " status' shows it.";
        }
        String names = CommandContext.names(ended, " ");
        return names + " did not start. '" + work.again() + " start " + names + "' tries again, 'remove " + names
                + "' gives it up.";
    }

    // ---------------------------------------------------------------- replace

    /** An empty disk instead of the one there is. */
    void replace() {
        List<NodeSpec> workers = work.workers();
        if (workers.size() != 1) {
            throw UserError.usage("Replace one at a time: two could be the last that have a key.");
        }
        NodeSpec worker = workers.get(0);
        ClusterApiClient calls = work.calls();
        int before = othersMustSuffice(worker, calls);
        work.home().withLock(() -> renew(worker));
        if (!work.options().background()) {
            awaitShare(worker, before, calls);
        }
    }

    /** The number that it has before. */
    private int othersMustSuffice(NodeSpec worker, ClusterApiClient calls) {
        ClusterOverview overview = calls.mustLook();
        String name = worker.name();
        if (overview.replicas() < 2) {
            throw new UserError("Each key of this cluster is on one worker only: with the data of " + name
                    + " its keys would be gone. 'add' another and 'remove " + name + "' instead.");
        }
        overview.workers().stream()
                .filter(other -> !other.name().equals(name) && !other.isRemoved() && !other.isUp())
                .findFirst()
                .ifPresent(other -> {
                    throw new UserError(other.name() + " is not well (" + other.status() + "): it and " + name
                            + " could be the last that have a key. Start it, or 'remove " + other.name()
                            + "', and try again.");
                });
        boolean isUp =
                overview.worker(name).filter(ClusterOverview.Worker::isUp).isPresent();
        new ProgressDisplay(work, calls)
                .until(
                        "First the others:",
                        now -> now.moving() + now.unavailable() + (isUp ? now.underReplicated() : 0),
                        "Not all partitions have their copies yet, so " + name + " was left as it is.");
        return overview.worker(name).map(ClusterOverview.Worker::number).orElse(-1);
    }

    private void renew(NodeSpec worker) {
        LocalCluster cluster = work.cluster();
        cluster.end(worker.name());
        work.home().delete(worker.name());
        work.home().delete(worker.postgresName());
        ClusterSpec plan = work.home().readSpec();
        work.home().keep(plan.with(plan.workers().markReplaced(worker.number())));
        work.terminal().say("The data of %s is deleted.", worker.name());
        start(cluster, List.of(worker));
    }

    private void awaitShare(NodeSpec worker, int before, ClusterApiClient calls) {
        String name = worker.name();
        new ProgressDisplay(work, calls)
                .until(
                        "Copied:",
                        now -> now.underReplicated() + now.remaining() + (hasShare(now.worker(name), before) ? 0 : 1),
                        name + " is there, but not all partitions have their copies yet; '" + work.again()
                                + " status' shows how far it is.");
        work.terminal().say("%s is another worker of that name now, and has its share.", name);
    }

    private static boolean hasShare(Optional<ClusterOverview.Worker> worker, int before) {
        return worker.filter(now -> now.number() > before && now.replicaCount() > 0)
                .isPresent();
    }
}
