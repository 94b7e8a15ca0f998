package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import java.util.function.LongSupplier;

/** What all operations of a gateway have in common. */
final class Shared {
    final int number;
    final GatewaySettings settings;
    final Scheduler scheduler;
    final LongSupplier random;
    final WorkerClient workers;
    final OperationIdClock idClock;
    final Pending pending = new Pending();
    final AttemptTimeout attemptTimeout;
    final SuspectWorkers suspects;
    final ClusterMapCache maps;
    final LeaderRouter router;

    Shared(int number, GatewaySettings settings, Scheduler scheduler, LongSupplier random, WorkerClient workers) {
        this.number = number;
        this.settings = settings;
        this.scheduler = scheduler;
        this.random = random;
        this.workers = workers;
        this.idClock = new OperationIdClock(scheduler, random);
        this.attemptTimeout = new AttemptTimeout(settings.attempts());
        this.suspects = new SuspectWorkers(settings.suspicion(), scheduler);
        this.maps = new ClusterMapCache(scheduler, workers, settings.mapFetchTimeoutMillis());
        this.router = new LeaderRouter(maps, suspects);
    }

    /** What every answer teaches, also one that comes when its operation is long over. */
    void onResponse(IdempotencyTracker.Attempt attempt, OperationResponse response) {
        suspects.onResponse(attempt.worker());
        idClock.observe(response.newestIdMillis());
        boolean served = response.outcome() instanceof OperationOutcome.Done
                || response.outcome() instanceof OperationOutcome.Found;
        if (served) {
            recordLatency(attempt);
        }
    }

    /**
     * For an answer, or in vain so far, which teaches as much: in a cluster that has too much to do few ever come. A
     * takeover takes its time once; it says nothing of how long an answer usually takes.
     */
    void recordLatency(IdempotencyTracker.Attempt attempt) {
        if (!attempt.failover()) {
            attemptTimeout.record(scheduler.nowMillis() - attempt.sentAt());
        }
    }
}
