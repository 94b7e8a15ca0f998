package io.trivet.worker;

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
 * A worker is asked to make ready for its end. It says so, hears who else does, and then hands over what it leads; or
 * it stays, if something would not be served without it.
 */
final class GracefulShutdown {
    /** Three heartbeats: by then this worker and all others that leave at the same time have heard of one another. */
    static final long ANNOUNCE_MILLIS = 1_500;

    private final Scheduler scheduler;
    private final QuorumGuard quorumGuard;
    private final Consumer<Boolean> announceLeaving;
    private final Supplier<Future<Void>> transferLeaderships;
    private Optional<Future<Void>> inProgress = Optional.empty();

    /** @param announceLeaving tells the others so, or that it stays after all */
    GracefulShutdown(
            Scheduler scheduler,
            QuorumGuard quorumGuard,
            Consumer<Boolean> announceLeaving,
            Supplier<Future<Void>> transferLeaderships) {
        this.scheduler = scheduler;
        this.quorumGuard = quorumGuard;
        this.announceLeaving = announceLeaving;
        this.transferLeaderships = transferLeaderships;
    }

    /** Completes when nothing rests on this worker any more; fails when it stays. */
    Future<Void> prepare(int self, Supplier<ClusterMap> newestMap) {
        if (inProgress.isEmpty()) {
            WorkerSet healthy = quorumGuard.healthyOthers(self, newestMap.get());
            Optional<String> objection = quorumGuard.objectionToLeaving(self, newestMap.get(), healthy);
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

    private Future<Void> decide(int self, ClusterMap map, WorkerSet healthy) {
        Optional<String> objection = quorumGuard.objectionToLeaving(self, map, quorumGuard.staying(self, healthy));
        if (objection.isEmpty()) {
            return transferLeaderships.get();
        }
        announceLeaving.accept(false);
        inProgress = Optional.empty();
        return reject(objection.get());
    }

    private static Future<Void> reject(String why) {
        return Future.failedFuture(new AdminCommand.RefusedException(why));
    }
}
