package io.trivet.deploy.local;

import io.trivet.deploy.tools.UserError;
import java.time.Duration;
import java.util.List;

/** Workers that give up what they have, and those that go. */
final class RemoveWorkerCommands {
    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(2);
    /** A node is taken to be dead when it was silent for some seconds. */
    private static final Duration UNTIL_NOTICED = Duration.ofSeconds(20);

    private final CommandContext work;
    private final ClusterApiClient calls;

    RemoveWorkerCommands(CommandContext work) {
        this.work = work;
        this.calls = work.calls();
    }

    private static String path(NodeSpec worker) {
        return "/v1/workers/" + worker.name();
    }

    // ---------------------------------------------------------------- drain

    void drain() {
        List<NodeSpec> workers = work.workers();
        long version = order(workers, "/drain");
        workers.forEach(worker -> work.terminal().say("%s is being drained; it serves meanwhile.", worker.name()));
        if (!work.options().background()) {
            awaitEmpty(workers, version);
        }
    }

    void undrain() {
        List<NodeSpec> workers = work.workers();
        order(workers, "/undrain");
        workers.forEach(worker -> work.terminal().say("%s may have partitions again.", worker.name()));
    }

    /** The version of the map that has all of it. */
    private long order(List<NodeSpec> workers, String what) {
        long version = 0;
        for (NodeSpec worker : workers) {
            version = Math.max(
                    version,
                    calls.order("POST", path(worker) + what).mustBeAccepted().mapVersion());
        }
        return version;
    }

    private void awaitEmpty(List<NodeSpec> workers, long version) {
        if (workers.isEmpty()) {
            return;
        }
        String names = CommandContext.names(workers, " ");
        new ProgressDisplay(work, calls)
                .until(
                        "Drained:",
                        overview -> left(overview, workers, version),
                        names + " is not empty yet, and goes on being drained: '" + work.again()
                                + " status' shows how far it is, 'undrain " + names + "' takes it back.");
        work.terminal().say("Empty: %s.", names);
    }

    private static int left(ClusterOverview overview, List<NodeSpec> workers, long version) {
        int holds = workers.stream()
                .mapToInt(worker -> overview.replicaCount(worker.name()))
                .sum();
        return overview.remainingAsOf(version, holds);
    }

    // ---------------------------------------------------------------- remove

    void remove() {
        List<NodeSpec> workers = work.workers();
        ClusterOverview overview = calls.mustLook();
        // One that died has nothing to give, and one that never joined, or is removed already, holds nothing.
        List<NodeSpec> alive = workers.stream()
                .filter(worker -> work.cluster().process(worker.name()).isRunning())
                .filter(worker -> overview.worker(worker.name())
                        .filter(known -> !known.isRemoved())
                        .isPresent())
                .toList();
        workers.stream().filter(worker -> !alive.contains(worker)).forEach(dead -> mustNotBeNeeded(dead, overview));
        if (!alive.isEmpty()) {
            awaitEmpty(alive, order(alive, "/drain"));
        }
        workers.forEach(worker -> remove(worker, alive.contains(worker)));
    }

    private void mustNotBeNeeded(NodeSpec dead, ClusterOverview overview) {
        if (overview.unavailable() > 0 && overview.replicaCount(dead.name()) > 0) {
            throw new UserError("Partitions may be waiting for " + dead.name() + ", so its data is kept. "
                    + overview.outageReason().orElse("") + " Here that is 'start " + dead.name()
                    + "', or, if it is lost for"
                    + " good, '" + work.again() + " recover --lost " + dead.name() + "'.");
        }
    }

    private void remove(NodeSpec worker, boolean isAlive) {
        Answer answer = calls.order("DELETE", path(worker));
        if (!isAlive && answer.isProblem("command-refused")) {
            answer = again(worker, answer);
        }
        // One that never came so far as to join is nobody to the others.
        if (!answer.isProblem("no-such-worker")) {
            answer.mustBeAccepted();
        }
        work.home().withLock(() -> forget(worker));
        work.terminal().say("%s is removed, and its data deleted.", worker.name());
    }

    /** It may only be that the others have not noticed yet that it is dead. */
    private Answer again(NodeSpec worker, Answer first) {
        Answer answer = first;
        boolean noticed = false;
        long begun = System.nanoTime();
        while (answer.isProblem("command-refused") && !noticed && System.nanoTime() - begun < UNTIL_NOTICED.toNanos()) {
            noticed = calls.mustLook()
                    .worker(worker.name())
                    .filter(ClusterOverview.Worker::isDown)
                    .isPresent();
            work.interruption().await(BETWEEN_TRIES);
            work.interruption().throwIfCancelled();
            answer = calls.order("DELETE", path(worker));
        }
        return answer;
    }

    private void forget(NodeSpec worker) {
        // Others may have come or gone while this one was drained.
        ClusterSpec plan = work.home().readSpec();
        ClusterSpec rest = plan.with(plan.workers().without(worker.number()));
        work.cluster(plan).end(worker.name());
        work.home().keep(rest);
        work.home().delete(worker.name());
        work.home().delete(worker.postgresName());
    }
}
