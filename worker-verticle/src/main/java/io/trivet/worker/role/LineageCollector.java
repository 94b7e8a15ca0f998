package io.trivet.worker.role;

import io.trivet.core.Scheduler;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.RestoredDatabaseCheck;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.AddressLookup;
import io.trivet.transport.message.RpcRequest;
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
 * Asks other workers at startup for the lineage that they last saw of this worker's database. {@link
 * RestoredDatabaseCheck} judges their responses.
 *
 * <p>Workers without replicas are not asked. They may have been down for months without harm.
 */
final class LineageCollector {
    private static final long RETRY_MILLIS = 500;
    /** Three heartbeats, to learn the newest map. The map in an old backup may list no other workers. */
    static final long MAP_WAIT_MILLIS = 1_500;

    /** How long a majority's approval waits for the others. Perhaps only they have seen a later state. */
    private static final long LATE_RESPONSE_MILLIS = 1_000;

    private final Supplier<DatabaseLineage> ownLineage;
    private final RpcEndpoint endpoint;
    private final Scheduler scheduler;
    private final AddressLookup directory;
    private final Supplier<ClusterMap> newestMap;
    private final Predicate<UUID> declaredLost;
    private final Map<Integer, Optional<DatabaseLineage>> responses = new TreeMap<>();
    private final Promise<Void> result = Promise.promise();
    private final long mayBeAloneAt;
    private long approvedAt = Long.MAX_VALUE;

    /**
     * @param ownLineage the lineage as last announced, so that reports about the current run never exceed it
     * @param newestMap is read repeatedly, because workers may be replaced during the check
     * @param declaredLost tells whether an operator has declared the worker with this identity lost
     * @param mapWaitMillis how long to wait for a newer map if this one lists no other workers
     */
    LineageCollector(
            Supplier<DatabaseLineage> ownLineage,
            RpcEndpoint endpoint,
            Scheduler scheduler,
            AddressLookup directory,
            Supplier<ClusterMap> newestMap,
            Predicate<UUID> declaredLost,
            long mapWaitMillis) {
        this.ownLineage = ownLineage;
        this.endpoint = endpoint;
        this.scheduler = scheduler;
        this.directory = directory;
        this.newestMap = newestMap;
        this.declaredLost = declaredLost;
        this.mayBeAloneAt = scheduler.nowMillis() + mapWaitMillis;
    }

    /** Succeeds when this worker may serve. Fails with {@link RejectedException} if it must not. */
    Future<Void> run() {
        ask();
        return result.future();
    }

    private List<WorkerInfo> workersToAsk() {
        WorkerSet withReplicas = newestMap.get().workersWithReplicas();
        return newestMap.get().workers().stream()
                .filter(worker -> worker.state() != WorkerInfo.State.REMOVED && withReplicas.contains(worker.number()))
                .filter(worker -> !worker.identity().equals(ownLineage.get().identity()))
                .filter(worker -> !isGone(worker.identity()))
                .toList();
    }

    /** A reachable worker is asked even if an operator has declared it lost. */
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
                    responses.putIfAbsent(number, response.lineage());
                    decide();
                });
    }

    private void decide() {
        List<WorkerInfo> others = workersToAsk();
        if (others.isEmpty() && scheduler.nowMillis() < mayBeAloneAt) {
            return;
        }
        List<Optional<DatabaseLineage>> seen = others.stream()
                .filter(other -> responses.containsKey(other.number()))
                .map(other -> responses.get(other.number()))
                .toList();
        RestoredDatabaseCheck.Verdict verdict =
                RestoredDatabaseCheck.checkAtStart(ownLineage.get(), seen, others.size());
        if (verdict instanceof RestoredDatabaseCheck.Verdict.Serve) {
            approvedAt = Math.min(approvedAt, scheduler.nowMillis());
            boolean waitedEnough = scheduler.nowMillis() - approvedAt >= LATE_RESPONSE_MILLIS;
            if (waitedEnough || others.stream().noneMatch(this::mayStillRespond)) {
                result.tryComplete();
            }
        } else if (verdict instanceof RestoredDatabaseCheck.Verdict.Mismatch rejection) {
            result.tryFail(new RejectedException(rejection.reason()));
        }
    }

    private boolean mayStillRespond(WorkerInfo other) {
        return !responses.containsKey(other.number())
                && directory.mainAddress(other.identity()).isPresent();
    }

    /** The worker must not serve under its database's identity. */
    static final class RejectedException extends RuntimeException {
        RejectedException(String reason) {
            super(WorkerExit.explainOutdated(reason));
        }
    }
}
