package io.trivet.operator.plan;

import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.operator.plan.ClusterReport.Worker;
import io.trivet.operator.plan.Step.Action;
import io.trivet.operator.plan.WorkerPod.Leaving;
import io.trivet.operator.plan.WorkerPod.State;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses one step towards the spec. It keeps no state, so the operator may be killed between any two calls.
 * docs/internals/operator.md explains the order of the rules.
 */
public final class StepPlanner {
    /** A restarted worker gets this long to lead its partitions again. Kubernetes routes clients away faster. */
    private static final Duration SETTLE = Duration.ofSeconds(10);

    /** An outdated pod that is not ready for this long is probably broken by its old spec. */
    private static final Duration STUCK = Duration.ofSeconds(30);

    private final DesiredCluster cluster;
    private final ObservedCluster seen;
    private final List<WorkerPod> pods;
    private final int count;

    private StepPlanner(DesiredCluster cluster, ObservedCluster seen) {
        this.cluster = cluster;
        this.seen = seen;
        this.pods = seen.pods();
        // A lower replication factor may need the workers' restart. A drain before that restart could never end.
        int factor = seen.report().map(ClusterReport::replicationFactor).orElse(0);
        this.count = Math.max(cluster.workerCount(), Math.min(factor, pods.size()));
    }

    public static Step next(DesiredCluster cluster, ObservedCluster seen) {
        return cluster.isPaused() ? Step.PAUSED : new StepPlanner(cluster, seen).next();
    }

    private Step next() {
        if (pods.isEmpty()) {
            return Step.waiting("Starting", "Waiting for the workers' StatefulSet.");
        }
        return replaceBrokenPod()
                .or(() -> seen.report().map(this::next))
                .or(() -> growTo(count))
                .or(() -> awaitPods(pod -> true))
                .orElseGet(() -> Step.waiting("NoAnswer", "Waiting for an answer from a worker: " + seen.silence()));
    }

    private Step next(ClusterReport report) {
        return finishRemoval(report)
                .or(() -> growTo(neededPods(report)))
                .or(() -> undrain(report))
                .or(() -> restart(report, pod -> pod.claimDeleted() && !pod.isReady()))
                .or(() -> shrink(report))
                .or(() -> seen.controllerRollout().map(text -> Step.waiting("WaitingForController", text)))
                .or(() -> restart(report, WorkerPod::isReady))
                .or(() -> awaitPods(pod -> true))
                .or(() -> awaitReplicas(report))
                .orElseGet(() -> report.finalizable() ? finalizeUpgrade() : Step.DONE);
    }

    /** A worker that becomes unready starts the time again, because the new release may be the cause. */
    private Step finalizeUpgrade() {
        Optional<Duration> trial = cluster.finalizeAfter();
        if (trial.isPresent() && pods.stream().allMatch(pod -> pod.isOlderThan(trial.get()))) {
            return new Step(Action.FINALIZE, 0, "Finalizing", "Finalizing the upgrade.");
        }
        return Step.done("The upgrade is not finalized, so you can still go back. See spec.finalizeUpgradeAfter.");
    }

    /** Such a pod serves no client, and would block the correction of a wrong spec. A halted pod needs a person. */
    private Optional<Step> replaceBrokenPod() {
        if (seen.specFails()) {
            // A pod that is only cut off for a while would never come back.
            return Optional.empty();
        }
        return pods.stream()
                .filter(pod -> pod.needsRestart() && !pod.claimDeleted())
                .filter(pod -> pod.state() == State.NOT_RUNNING && pod.outdated()
                        || pod.state() == State.NOT_READY && !mayBeRemoved(pod) && hasLeftOrIsStuck(pod))
                .findFirst()
                .map(pod -> restartStep(pod, "Replacing " + pod.name() + ", which is not ready and needs a restart."));
    }

    private boolean mayBeRemoved(WorkerPod pod) {
        return pod.ordinal() >= count
                || pod.leaving() == Leaving.FOR_REMOVAL
                        && seen.report()
                                .map(report -> isUnknown(pod, report) || isDraining(pod, report))
                                .orElse(true);
    }

    private static boolean hasLeftOrIsStuck(WorkerPod pod) {
        return pod.leaving() != Leaving.NO || pod.isOlderThan(STUCK);
    }

    /** A removed worker can never return, so its disk must go even if the count has risen again. */
    private Optional<Step> finishRemoval(ClusterReport report) {
        // A worker that is starting is unknown too, but only a removed worker halts.
        boolean removed = last().leaving() == Leaving.FOR_REMOVAL
                && last().state() == State.HALTED
                && report.current()
                && isUnknown(last(), report);
        return removed ? Optional.of(shrinkStep(last())) : Optional.empty();
    }

    private WorkerPod last() {
        return pods.getLast();
    }

    /** A worker in the cluster map needs its pod until it is drained, as after a resource was created again. */
    private int neededPods(ClusterReport report) {
        return report.workers().stream()
                .filter(worker -> report.current())
                .flatMap(worker -> cluster.ordinalOf(worker.name()).stream())
                .map(ordinal -> ordinal + 1)
                .reduce(count, Math::max);
    }

    /** Only the last pod can be removed, so its removal must first end or be undone. */
    private Optional<Step> growTo(int needed) {
        return needed > pods.size() && last().leaving() != Leaving.FOR_REMOVAL
                ? Optional.of(new Step(Action.GROW, needed, "Growing", "Growing to " + needed + " workers."))
                : Optional.empty();
    }

    private Optional<Step> undrain(ClusterReport report) {
        return report.workers().stream()
                .filter(worker -> worker.draining() && !report.isReplaced(worker))
                .filter(worker -> cluster.ordinalOf(worker.name()).orElse(count) < count)
                .findFirst()
                .flatMap(worker -> command(
                        Action.UNDRAIN, worker, "Undraining", "Keeping %s, because spec.workers.count includes it."));
    }

    /** Drains all surplus workers together, so that no replica moves twice. Then it removes the highest. */
    private Optional<Step> shrink(ClusterReport report) {
        if (pods.size() <= count) {
            return Optional.empty();
        }
        for (Worker worker : report.workers()) {
            if (!worker.draining()
                    && !report.isReplaced(worker)
                    && cluster.ordinalOf(worker.name()).orElse(0) >= count) {
                return command(Action.DRAIN, worker, "Draining", "Moving all replicas away from %s.");
            }
        }
        WorkerPod last = last();
        List<Worker> databases = report.workersNamed(last.name());
        if (databases.isEmpty()) {
            // The worker has probably never joined. If the others have all replicas, its disk cannot matter.
            return awaitCurrent(report).or(() -> awaitReplicas(report)).or(() -> Optional.of(shrinkStep(last)));
        }
        if (!databases.stream().allMatch(Worker::isEmpty)) {
            int replicas = databases.stream().mapToInt(Worker::replicas).sum();
            return waiting(
                    "Draining",
                    last.name()
                            + (replicas > 0 ? " still holds " + replicas + " replicas." : " is still a map voter."));
        }
        // A removed worker stops at once, so its clients must move first.
        if (last.isReady() || last.state() != State.ABSENT && last.leaving() != Leaving.FOR_REMOVAL) {
            return Optional.of(new Step(
                    Action.LEAVE, last.ordinal(), "Removing", "Moving the clients away from " + last.name() + "."));
        }
        if (last.state() == State.NOT_READY && !last.isOlderThan(SETTLE.dividedBy(2))) {
            return waiting("Removing", "Moving the clients away from " + last.name() + ".");
        }
        return command(Action.REMOVE, databases.get(0), "Removing", "Removing %s from the cluster.");
    }

    private Step shrinkStep(WorkerPod pod) {
        String message = cluster.has("/postgres/sidecar")
                ? "Deleting " + pod.name() + " and its claim."
                : "Deleting " + pod.name() + ". Empty its database before you add a worker with this name again.";
        return new Step(Action.SHRINK, pod.ordinal(), "Removing", message);
    }

    /** Restarts one worker, and only if the others can do without it. An exhausted worker goes first. */
    private Optional<Step> restart(ClusterReport report, Predicate<WorkerPod> filter) {
        return pods.stream()
                .filter(pod -> pod.ordinal() < count && pod.needsRestart() && filter.test(pod))
                .max(Comparator.comparing(report::isExhausted)
                        .thenComparing(WorkerPod::claimDeleted)
                        .thenComparing(WorkerPod::ordinal))
                .map(pod -> objectionToRestart(pod, report)
                        .map(objection -> Step.waiting(
                                objection.reason(), pod.name() + " is next to restart. " + objection.message()))
                        .orElseGet(() -> restartStep(
                                pod,
                                "Restarting " + pod.name()
                                        + (pod.claimDeleted()
                                                ? " with an empty disk, because its claim was deleted."
                                                : "."))));
    }

    private Optional<Step> objectionToRestart(WorkerPod pod, ClusterReport report) {
        List<Worker> own = report.workersNamed(pod.name());
        // A worker that is down or exhausted explains the missing replicas, and its restart may bring them back.
        boolean down = !pod.isReady() && pod.isOlderThan(SETTLE) && own.stream().noneMatch(Worker::healthy);
        return awaitCurrent(report)
                .or(() -> report.outage().map(text -> Step.waiting("NoQuorum", text)))
                .or(() -> awaitPods(other -> other != pod && (!down || holdsData(other, report))))
                .or(() -> report.workers().stream()
                        .filter(other -> !other.healthy() && !other.isEmpty() && !own.contains(other))
                        .findFirst()
                        .map(other -> Step.waiting(
                                "WaitingForReplicas",
                                report.isReplaced(other)
                                        ? "Waiting until " + other.name() + " is refilled."
                                        : "Waiting until " + other.name() + " is healthy.")))
                .or(() -> down || pod.isReady() && report.isExhausted(pod) ? Optional.empty() : awaitReplicas(report))
                // A disk that is about to be deleted may have the only good copy of another worker's damaged rows.
                .or(() -> report.verdict().damagedWorkers().stream()
                        .filter(other -> pod.claimDeleted() && !other.equals(pod.name()))
                        .findFirst()
                        .map(other -> Step.waiting(
                                "WaitingForRepair",
                                "Waiting until " + other
                                        + " is repaired. To go on, and risk its damaged keys, delete the pod "
                                        + pod.name() + " yourself.")))
                .or(() -> pods.stream()
                        .filter(other -> other != pod && other.isReady() && !other.isOlderThan(SETTLE))
                        .findFirst()
                        .map(other -> Step.waiting("WaitingForWorker", "Giving " + other.name() + " time to settle.")));
    }

    private static Step restartStep(WorkerPod pod, String message) {
        return new Step(Action.RESTART, pod.ordinal(), "Restarting", message);
    }

    private Optional<Step> awaitPods(Predicate<WorkerPod> filter) {
        return pods.stream()
                .filter(pod -> !pod.isReady() && filter.test(pod))
                .max(Comparator.comparing(pod -> !pod.problem().isEmpty()))
                .map(pod -> Step.waiting(
                        "WaitingForWorker", ("Waiting until " + pod.name() + " is ready. " + explain(pod)).strip()));
    }

    /** Kubernetes knows no reason if the worker runs but waits, for example with a wrong password for PostgreSQL. */
    private String explain(WorkerPod pod) {
        return pod.problem().isEmpty() && pod.state() == State.NOT_READY && pod.isOlderThan(STUCK)
                ? "If this lasts, " + cluster.kubectl("logs " + pod.name()) + " shows why."
                : pod.problem();
    }

    private static Optional<Step> awaitCurrent(ClusterReport report) {
        return report.current()
                ? Optional.empty()
                : waiting("WaitingForReplicas", "Waiting until the cluster map stops changing.");
    }

    private static Optional<Step> awaitReplicas(ClusterReport report) {
        int underReplicated = report.verdict().underReplicated();
        if (underReplicated > 0) {
            return waiting("WaitingForReplicas", "Waiting for " + underReplicated + " under-replicated partitions.");
        }
        return report.moving() > 0
                ? waiting("WaitingForReplicas", "Waiting for " + report.moving() + " moving partitions.")
                : Optional.empty();
    }

    private static boolean isUnknown(WorkerPod pod, ClusterReport report) {
        return report.workersNamed(pod.name()).isEmpty();
    }

    private static boolean isDraining(WorkerPod pod, ClusterReport report) {
        return report.workersNamed(pod.name()).stream().anyMatch(Worker::draining);
    }

    private static boolean holdsData(WorkerPod pod, ClusterReport report) {
        return !report.workersNamed(pod.name()).stream().allMatch(Worker::isEmpty);
    }

    private static Optional<Step> command(Action action, Worker worker, String reason, String message) {
        return Optional.of(new Step(action, worker.number(), reason, message.formatted(worker.name())));
    }

    private static Optional<Step> waiting(String reason, String message) {
        return Optional.of(Step.waiting(reason, message));
    }
}
