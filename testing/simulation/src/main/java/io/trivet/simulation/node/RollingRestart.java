package io.trivet.simulation.node;

import io.trivet.core.topology.WorkerInfo;

/** An operator first asks too many workers to shut down at once, so that some refuse, and then each in turn. */
record RollingRestart(NodeCluster cluster, Runnable awaitHealing) {
    private static final int DECISION_MILLIS = 5_000;
    private static final int ATTEMPTS = 10;

    void run() {
        if (cluster.workers().stream().filter(this::isActive).count()
                < cluster.map().replicationFactor()) {
            return;
        }
        cluster.workers().stream().skip(1).forEach(RollingRestart::askToLeave);
        awaitDecision();
        awaitHealing.run();
        cluster.workers().forEach(this::restart);
    }

    private boolean isActive(SimNode worker) {
        return worker.number()
                .flatMap(cluster.map()::worker)
                .filter(info -> info.state() == WorkerInfo.State.ACTIVE)
                .isPresent();
    }

    private void restart(SimNode worker) {
        SimNodeProcess before = worker.process();
        for (int i = 0; i < ATTEMPTS && worker.process() == before; i++) {
            askToLeave(worker);
            awaitDecision();
        }
        if (worker.process() == before) {
            cluster.invariants().report("stuck: " + worker + " refuses to shut down in a healthy cluster");
        }
        awaitHealing.run();
    }

    private static void askToLeave(SimNode worker) {
        worker.process().leave(worker::restart);
    }

    private void awaitDecision() {
        cluster.runUntil(cluster.time().now() + DECISION_MILLIS, () -> false);
    }
}
