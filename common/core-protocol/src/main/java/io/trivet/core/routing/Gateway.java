package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.StepClient;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.routing.GatewayResult.NotApplied;
import io.trivet.core.routing.GatewayResult.Reason;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.RoundTrips;
import io.vertx.core.Future;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Accepts client operations and starts an {@link OperationDriver} for each. It holds the state that all drivers share.
 */
public final class Gateway {
    /** A write may wait for the previous write of its key. */
    private static final int ROUNDS = 2;

    /** A new leader probes the old leader, collects promises, reads the key and writes it. */
    private static final int FAILOVER_ROUNDS = 4;

    final int number;
    final GatewaySettings settings;
    final Scheduler scheduler;
    final LongSupplier random;
    final WorkerClient workers;
    final OperationIdClock idClock;
    final AttemptTimeout attemptTimeout;
    final SuspectWorkers suspects;
    final ClusterMapCache maps;
    final LeaderRouter router;

    /** The number of running operations per id. A client may submit the same id several times at once. */
    private final TreeMap<OperationId, Integer> pendingIds = new TreeMap<>();

    private final Limit inFlight;

    /**
     * @param number identifies this gateway's session, so that rows can tell its operations from those of others
     */
    public Gateway(
            int number, GatewaySettings settings, Scheduler scheduler, LongSupplier random, WorkerClient workers) {
        this.number = number;
        this.settings = settings;
        this.scheduler = scheduler;
        this.random = random;
        this.workers = workers;
        this.inFlight = workers.limits().open(LimitName.GATEWAY_OPERATIONS, settings.maxInFlight());
        this.idClock = new OperationIdClock(scheduler, random);
        this.attemptTimeout = new AttemptTimeout(settings.attempts(), scheduler);
        this.suspects = new SuspectWorkers(
                settings.suspicion(), scheduler, worker -> workers.health().isSlow(worker));
        this.maps = new ClusterMapCache(scheduler, workers, settings.mapFetchTimeoutMillis());
        this.router =
                new LeaderRouter(maps, suspects, worker -> workers.health().isCatchingUp(worker));
    }

    /** Adopts a chosen cluster map, unless the gateway already has the same or a newer version. */
    public void updateMap(ClusterMap map) {
        maps.update(map);
    }

    /** Notes the partitions that a worker claims to lead, each with its ballot. */
    public void onHeartbeat(int worker, Map<Integer, Ballot> ballots) {
        router.onHeartbeat(worker, ballots);
    }

    /** Runs an operation. The future completes by the deadline and never fails. */
    public Future<GatewayResult> submit(GatewayRequest operation) {
        Optional<Reason> refusal = operation
                .idToCheck()
                .flatMap(clientId -> RetrySafety.checkClientId(clientId, scheduler.wallClockMillis(), settings.ids()));
        OperationId id = operation.id().orElseGet(() -> idClock.next(operation.key()));
        if (refusal.isPresent()) {
            return refused(id, refusal.get());
        }
        if (isUnavailable(operation.key())) {
            return refused(id, Reason.NO_QUORUM);
        }
        if (!inFlight.hasRoom(1)) {
            return Future.succeededFuture(
                    NotApplied.overloaded(id, inFlight.refuse().label()));
        }
        return new OperationDriver(this, operation, id).start();
    }

    /** Runs a step for a leader that resolves an intent. See {@link StepClient}. */
    public Future<StepReply> sendStep(Bytes key, TransactionStep step) {
        return submit(GatewayRequest.of(key, step))
                .compose(result -> result instanceof GatewayResult.Stepped stepped
                        ? Future.succeededFuture(stepped.outcome())
                        : Future.failedFuture("no leader has answered the step"));
    }

    public GatewaySettings settings() {
        return settings;
    }

    /** Returns the time after which an operation counts as late, at the cluster's current speed. */
    public long attemptMillis() {
        return attemptTimeout.millis(false);
    }

    public RoundTrips roundTrips() {
        return workers.health().roundTrips();
    }

    public long nowMillis() {
        return scheduler.nowMillis();
    }

    public long nextRandom() {
        return random.getAsLong();
    }

    void addPending(OperationId id) {
        pendingIds.merge(id, 1, Integer::sum);
        inFlight.add(1);
    }

    void removePending(OperationId id) {
        pendingIds.computeIfPresent(id, (same, count) -> count == 1 ? null : count - 1);
        inFlight.release(1);
    }

    /** Rows may forget this gateway's ids below the returned id, because those operations have finished. */
    OperationId oldestPendingId() {
        return pendingIds.isEmpty() ? OperationId.NONE : pendingIds.firstKey();
    }

    /** Updates the shared state from a response, even if its operation finished long ago. */
    void onResponse(RetrySafety.Attempt attempt, OperationResponse response) {
        suspects.onResponse(attempt.worker());
        boolean served = response.outcome() instanceof OperationOutcome.Done
                || response.outcome() instanceof OperationOutcome.Found
                || response.outcome() instanceof StepReply;
        if (served) {
            recordLatency(attempt);
        }
    }

    /**
     * Records the time until a response or a timeout. Timeouts count because an overloaded cluster sends few responses.
     * Failovers do not count, because they say nothing about normal latency.
     */
    void recordLatency(RetrySafety.Attempt attempt) {
        if (!attempt.failover()) {
            long millis = scheduler.nowMillis() - attempt.sentAt();
            attemptTimeout.record(Math.max(0, millis - distanceMillis(attempt.worker(), false)));
        }
    }

    /** Returns the time that an attempt may spend on the network: to the worker, and from there to its replicas. */
    long distanceMillis(int worker, boolean failover) {
        RoundTrips roundTrips = roundTrips();
        return roundTrips.millisTo(worker) + (failover ? FAILOVER_ROUNDS : ROUNDS) * roundTrips.longestMillis();
    }

    /** Only new operations ask this. An operation that has started may be applied, so it waits for its outcome. */
    private boolean isUnavailable(Bytes key) {
        Optional<ClusterMap> map = maps.newest();
        return map.isPresent() && workers.isUnavailable(map.get(), router.partition(key));
    }

    private static Future<GatewayResult> refused(OperationId id, Reason reason) {
        return Future.succeededFuture(new NotApplied(id, reason));
    }
}
