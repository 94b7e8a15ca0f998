package io.trivet.worker.role;

import io.trivet.core.Scheduler;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Prepares a worker for shutdown, or refuses while a quorum needs the worker.
 *
 * <p>The worker announces that it is leaving, and waits to learn which other workers are leaving too. Then it either
 * transfers its leaderships or withdraws the announcement.
 */
final class GracefulShutdown {
    /** Three heartbeats: long enough for workers that leave at the same time to notice each other. */
    static final long ANNOUNCE_MILLIS = 1_500;

    private final Scheduler scheduler;
    private final ShutdownQuorumCheck quorumCheck;
    private final Consumer<Boolean> announceLeaving;
    private final Supplier<Future<Void>> transferLeaderships;
    private Optional<Future<Void>> inProgress = Optional.empty();

    GracefulShutdown(
            Scheduler scheduler,
            ShutdownQuorumCheck quorumCheck,
            Consumer<Boolean> announceLeaving,
            Supplier<Future<Void>> transferLeaderships) {
        this.scheduler = scheduler;
        this.quorumCheck = quorumCheck;
        this.announceLeaving = announceLeaving;
        this.transferLeaderships = transferLeaderships;
    }

    /** Succeeds when the worker can be stopped safely. Fails if the worker has to keep running. */
    Future<Void> prepare(int self, Supplier<ClusterMap> newestMap) {
        if (inProgress.isEmpty()) {
            WorkerSet healthy = quorumCheck.healthyOthers(self, newestMap.get());
            Optional<String> objection = quorumCheck.objectionToLeaving(self, newestMap.get(), healthy);
            if (objection.isPresent()) {
                return reject(objection.get());
            }
            Promise<Void> decided = Promise.promise();
            inProgress = Optional.of(decided.future());
            announceLeaving.accept(true);
            scheduler.schedule(
                    ANNOUNCE_MILLIS,
                    () -> decide(self, newestMap.get(), healthy).onComplete(decided));
        }
        return inProgress.get();
    }

    boolean isNeeded(int self, ClusterMap map) {
        return quorumCheck
                .lossOfQuorum(self, map, quorumCheck.healthyOthers(self, map))
                .isPresent();
    }

    private Future<Void> decide(int self, ClusterMap map, WorkerSet healthy) {
        Optional<String> objection = quorumCheck.objectionToLeaving(self, map, quorumCheck.staying(self, healthy));
        if (objection.isEmpty()) {
            return transferLeaderships.get();
        }
        announceLeaving.accept(false);
        inProgress = Optional.empty();
        return reject(objection.get());
    }

    private static Future<Void> reject(String reason) {
        return Future.failedFuture(new AdminCommand.RefusedException(reason));
    }
}
