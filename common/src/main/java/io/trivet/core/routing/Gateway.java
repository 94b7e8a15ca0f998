package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.OperationId;
import io.trivet.core.routing.OperationResult.NotApplied;
import io.trivet.core.routing.OperationResult.Reason;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Takes operations in and sees each through to its end: the work of one is done by its {@link OperationDriver}. */
public final class Gateway {
    private final Shared shared;

    /** @param number of this gateway's session, by which rows tell its operations from those of others */
    public Gateway(
            int number, GatewaySettings settings, Scheduler scheduler, LongSupplier random, WorkerClient workers) {
        this.shared = new Shared(number, settings, scheduler, random, workers);
    }

    /** A map that was chosen. One that is not newer than the newest seen changes nothing. */
    public void updateMap(ClusterMap map) {
        shared.maps.update(map);
    }

    /** What a worker says in its heartbeat that it leads: the ballot by partition. */
    public void onHeartbeat(int worker, Map<Integer, Ballot> ballots) {
        shared.router.onHeartbeat(worker, ballots);
    }

    /** The future never fails, and completes by the deadline at the latest. */
    public Future<OperationResult> submit(ClientOperation operation) {
        Optional<Reason> refusal = operation.id().flatMap(this::refusal);
        OperationId id = operation.id().orElseGet(shared.idClock::next);
        if (refusal.isPresent()) {
            return refused(id, refusal.get());
        }
        if (inFlight() >= shared.settings.maxInFlight()) {
            return refused(id, Reason.OVERLOADED);
        }
        return new OperationDriver(shared, operation, id).start();
    }

    /** How many operations are under way. */
    public int inFlight() {
        return shared.pending.size();
    }

    private Optional<Reason> refusal(OperationId clientId) {
        return IdempotencyTracker.checkClientId(
                clientId, shared.idClock.time(), shared.scheduler.wallClockMillis(), shared.settings.ids());
    }

    private static Future<OperationResult> refused(OperationId id, Reason reason) {
        return Future.succeededFuture(new NotApplied(id, reason));
    }
}
