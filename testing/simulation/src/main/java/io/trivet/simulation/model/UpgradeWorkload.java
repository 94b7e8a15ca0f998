package io.trivet.simulation.model;

import io.trivet.core.upgrade.Release;
import io.trivet.simulation.run.SeededRandom;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * Plays an operator who upgrades all nodes, rolls them back, upgrades them again and finalizes. The operator also tries
 * to finalize too early, and to roll back too late.
 */
final class UpgradeWorkload {
    static final Release PREVIOUS = new Release("previous", Release.OWN.lowest(), Release.OWN.highest());
    static final Release NEXT = new Release("next", PREVIOUS.highest(), PREVIOUS.highest() + 1);

    private static final int MAX_POLL_MILLIS = 20;
    private static final int MAX_STEP_MILLIS = 1_500;
    private static final int MAX_FINALIZE_MILLIS = 8_000;

    private final SimCluster cluster;
    private final SeededRandom random;
    private final Queue<Runnable> steps = new ArrayDeque<>();

    private boolean done;

    UpgradeWorkload(SimCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    void start() {
        for (Release release : List.of(NEXT, PREVIOUS, NEXT)) {
            steps.add(() -> installEverywhere(release, 0));
        }
        steps.add(this::finalizeUpgrade);
        nextStep();
    }

    private void nextStep() {
        done = steps.isEmpty();
        if (!done) {
            steps.remove().run();
        }
    }

    /** Restarts the controllers first, and then the workers from this number on. */
    private void installEverywhere(Release release, int number) {
        if (number == 0) {
            cluster.controllers().forEach(controller -> install(controller, release));
        }
        if (number == cluster.workers().size()) {
            nextStep();
            return;
        }
        if (release.equals(NEXT)) {
            // This worker still has the previous release, so the controller must refuse.
            tryToFinalize();
        }
        SimWorker worker = cluster.worker(number);
        install(worker, release);
        await(
                () -> serves(worker),
                () -> cluster.time().schedule(random.below(300), () -> installEverywhere(release, number + 1)));
    }

    private void install(SimController controller, Release release) {
        controller.install(release);
        if (controller.process().isPresent()) {
            controller.kill();
            controller.start();
        }
    }

    private void install(SimWorker worker, Release release) {
        cluster.trace().add(() -> worker + " gets " + release);
        worker.kill();
        worker.install(release);
        cluster.time().schedule(random.below(50), worker::startIfStopped);
    }

    private static boolean serves(SimWorker worker) {
        return worker.process()
                .filter(process -> process.lanes().stream()
                        .allMatch(lane -> lane.replicas().isPresent()))
                .isPresent();
    }

    private void tryToFinalize() {
        cluster.controllers().forEach(controller -> controller.deliver(SimControllerProcess::finalizeUpgrade));
    }

    private void finalizeUpgrade() {
        await(
                () -> {
                    tryToFinalize();
                    return cluster.invariants().hasClusterVersion(NEXT.highest());
                },
                this::rollBackTooLate,
                cluster.time().now() + MAX_FINALIZE_MILLIS);
    }

    /** A worker that has only just learned the new version must already shut out the previous release. */
    private void rollBackTooLate() {
        if (cluster.invariants().hasClusterVersion(NEXT.highest())) {
            cluster.counters().upgrades++;
        }
        install(random.pick(cluster.workers()), PREVIOUS);
        install(random.pick(cluster.controllers()), PREVIOUS);
        cluster.time().schedule(MAX_STEP_MILLIS, this::nextStep);
    }

    /** Goes on after a time even if the condition does not hold, because a fault may last. */
    private void await(BooleanSupplier condition, Runnable then) {
        await(condition, then, cluster.time().now() + MAX_STEP_MILLIS);
    }

    private void await(BooleanSupplier condition, Runnable then, long deadline) {
        boolean over = condition.getAsBoolean() || cluster.time().now() >= deadline;
        cluster.time()
                .schedule(1 + random.below(MAX_POLL_MILLIS), over ? then : () -> await(condition, then, deadline));
    }

    boolean isDone() {
        return done;
    }
}
