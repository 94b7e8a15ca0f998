package io.trivet.worker;

import io.trivet.core.Scheduler;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.WorkerDirectory;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Asks the other workers of the map what they have seen of this worker's database, again and again until enough have
 * answered: a database that was restored or copied must not pass for the one that made its promises. Those that hold
 * nothing are not asked: such a one may have been dead for months, with all that it held elsewhere.
 */
final class LineageCheck {
    private static final long RETRY_MILLIS = 500;
    /** Three heartbeats, which name the newest map: by that of an old backup it may have been alone. */
    private static final long MAP_WAIT_MILLIS = 1_500;

    private final Supplier<DatabaseLineage> ownLineage;
    private final RpcEndpoint endpoint;
    private final Scheduler scheduler;
    private final WorkerDirectory directory;
    private final Supplier<ClusterMap> newestMap;
    private final Predicate<UUID> declaredLost;
    private final Map<Integer, Optional<DatabaseLineage>> responses = new TreeMap<>();
    private final Promise<Void> result = Promise.promise();
    private final long startedAt;

    private LineageCheck(
            Supplier<DatabaseLineage> ownLineage,
            RpcEndpoint endpoint,
            Scheduler scheduler,
            WorkerDirectory directory,
            Supplier<ClusterMap> newestMap,
            Predicate<UUID> declaredLost) {
        this.ownLineage = ownLineage;
        this.endpoint = endpoint;
        this.scheduler = scheduler;
        this.directory = directory;
        this.newestMap = newestMap;
        this.declaredLost = declaredLost;
        this.startedAt = scheduler.nowMillis();
    }

    /**
     * Completes when this worker may serve; fails, with the reason, when it must not.
     *
     * @param ownLineage as it was told last: what others have of this very run is never beyond that
     * @param newestMap the newest map: workers may be replaced while this one waits for them
     * @param declaredLost whether an operator has given up the worker with this database
     */
    static Future<Void> run(
            Supplier<DatabaseLineage> ownLineage,
            RpcEndpoint endpoint,
            Scheduler scheduler,
            WorkerDirectory directory,
            Supplier<ClusterMap> newestMap,
            Predicate<UUID> declaredLost) {
        LineageCheck check = new LineageCheck(ownLineage, endpoint, scheduler, directory, newestMap, declaredLost);
        check.ask();
        return check.result.future();
    }

    private List<WorkerInfo> workersToAsk() {
        WorkerSet holders = newestMap.get().workersWithReplicas();
        return newestMap.get().workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED && holders.contains(worker.number()))
                .filter(worker -> !worker.identity().equals(ownLineage.get().identity()))
                .filter(worker -> !isGone(worker.identity()))
                .toList();
    }

    /** One that can be asked after all has to say what it saw, whatever an operator believes. */
    private boolean isGone(UUID identity) {
        return declaredLost.test(identity) && directory.mainAddress(identity).isEmpty();
    }

    private void ask() {
        decide();
        if (result.future().isComplete()) {
            return;
        }
        for (WorkerInfo other : workersToAsk()) {
            int number = other.number();
            if (!responses.containsKey(number)) {
                directory.mainAddress(other.identity()).ifPresent(address -> ask(number, address));
            }
        }
        scheduler.schedule(RETRY_MILLIS, this::ask);
    }

    private void ask(int number, String address) {
        endpoint.send(address, new RpcRequest.GetLineage(ownLineage.get().identity()), 2 * RETRY_MILLIS)
                .onSuccess(response -> {
                    responses.putIfAbsent(number, ((RpcResponse.Lineage) response).lineage());
                    decide();
                });
    }

    private void decide() {
        List<WorkerInfo> others = workersToAsk();
        if (others.isEmpty() && scheduler.nowMillis() - startedAt < MAP_WAIT_MILLIS) {
            return;
        }
        List<Optional<DatabaseLineage>> seen = others.stream()
                .filter(other -> responses.containsKey(other.number()))
                .map(other -> responses.get(other.number()))
                .toList();
        DatabaseLineage.Verdict verdict = DatabaseLineage.checkAtStart(ownLineage.get(), seen, others.size());
        if (verdict instanceof DatabaseLineage.Verdict.Serve) {
            result.tryComplete();
        } else if (verdict instanceof DatabaseLineage.Verdict.Mismatch rejection) {
            result.tryFail(new RejectedException(ownLineage.get().identity(), rejection.reason()));
        }
    }

    /** This process must not serve under its identity. */
    static final class RejectedException extends RuntimeException {
        RejectedException(UUID identity, String why) {
            super("this is not the worker that it was: " + why + ". Started with NEW_IDENTITY=" + identity
                    + " it deletes everything in its database and joins as a new worker.");
        }
    }
}
