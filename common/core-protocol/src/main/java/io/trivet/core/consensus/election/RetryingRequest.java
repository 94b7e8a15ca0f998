package io.trivet.core.consensus.election;

import io.trivet.core.Scheduler.Cancellable;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Sends a request to replicas and resends it with backoff until enough of them have responded. It fails on a timeout,
 * or when the proposer ends. Responses arrive through futures, so a late response cannot count for a later request.
 */
public final class RetryingRequest {
    private static final ConsensusException TIMED_OUT = new ConsensusException("too few replicas responded in time");

    /** Receives the first successful response of each replica. */
    @FunctionalInterface
    public interface Listener {
        boolean isEnough(int worker, ReplicaResponse response);
    }

    private final Proposer proposer;
    private final WorkerSet targets;
    private final ReplicaRequest request;
    private final Listener listener;
    private final Promise<Void> done = Promise.promise();
    private final long deadlineMillis;
    private WorkerSet answered = WorkerSet.empty();
    private WorkerSet asked;
    private long delayMillis;
    private Cancellable timer = () -> {};

    private RetryingRequest(
            Proposer proposer,
            WorkerSet first,
            WorkerSet targets,
            ReplicaRequest request,
            long timeoutMillis,
            Listener listener,
            long delayMillis) {
        this.proposer = proposer;
        this.asked = first;
        this.targets = targets;
        this.request = request;
        this.listener = listener;
        this.deadlineMillis = proposer.env().scheduler().nowMillis() + timeoutMillis;
        this.delayMillis = delayMillis;
    }

    public static Future<Void> send(
            Proposer proposer, WorkerSet targets, ReplicaRequest request, long timeoutMillis, Listener listener) {
        long delayMillis = proposer.timeLimits().firstResendMillis(targets);
        return new RetryingRequest(proposer, targets, targets, request, timeoutMillis, listener, delayMillis).start();
    }

    /** Asks the {@code first} replicas, and all others only with the resends. */
    public static Future<Void> sendInTurn(
            Proposer proposer, WorkerSet first, ReplicaRequest request, long timeoutMillis, Listener listener) {
        long delayMillis = proposer.timeLimits().firstResendMillis(first);
        return new RetryingRequest(proposer, first, proposer.replicas(), request, timeoutMillis, listener, delayMillis)
                .start();
    }

    /** Asks the other targets only once the {@code first} replicas are late for the current load. */
    static Future<Void> sendHedged(
            Proposer proposer, WorkerSet first, WorkerSet targets, ReplicaRequest request, Listener listener) {
        ReplicaEnvironment env = proposer.env();
        long timeoutMillis = env.settings().times().quorumTimeoutMillis();
        long delayMillis = proposer.timeLimits().hedgeMillis();
        return new RetryingRequest(proposer, first, targets, request, timeoutMillis, listener, delayMillis).start();
    }

    /**
     * Sends an expensive request. Resends are rare, because they would overload a slow replica. Only the {@code first}
     * replicas get the initial request, while resends go to all targets.
     */
    public static Future<Void> sendBulk(
            Proposer proposer,
            WorkerSet first,
            WorkerSet targets,
            ReplicaRequest request,
            long timeoutMillis,
            Listener listener) {
        long delayMillis = proposer.env().settings().times().maxResendMillis();
        return new RetryingRequest(proposer, first, targets, request, timeoutMillis, listener, delayMillis).start();
    }

    public static Future<Void> sendUntil(
            Proposer proposer,
            WorkerSet targets,
            ReplicaRequest request,
            long timeoutMillis,
            Predicate<WorkerSet> enough) {
        WorkerSet[] answered = {WorkerSet.empty()};
        return send(proposer, targets, request, timeoutMillis, (worker, response) -> {
            answered[0] = answered[0].with(worker);
            return enough.test(answered[0]);
        });
    }

    public static Future<ReplicaResponse> sendToOne(
            Proposer proposer, int worker, ReplicaRequest request, long timeoutMillis) {
        return firstResponse(listener -> send(proposer, WorkerSet.of(worker), request, timeoutMillis, listener));
    }

    public static Future<ReplicaResponse> sendBulkToOne(
            Proposer proposer, int worker, ReplicaRequest request, long timeoutMillis) {
        WorkerSet only = WorkerSet.of(worker);
        return firstResponse(listener -> sendBulk(proposer, only, only, request, timeoutMillis, listener));
    }

    /** Reads a page of keys from the proposer's own replica. */
    public static Future<ReplicaResponse.KeyPage> listOwnKeys(Proposer proposer, KeySelection selection) {
        ConsensusSettings settings = proposer.env().settings();
        ReplicaRequest request = new ReplicaRequest.ListKeys(
                proposer.partition(),
                proposer.ballot(),
                selection,
                settings.limits().pageSize());
        return sendBulkToOne(
                        proposer,
                        proposer.env().self(),
                        request,
                        proposer.timeLimits().backgroundMillis())
                .map(ReplicaResponse.KeyPage.class::cast);
    }

    static Future<ReplicaResponse> firstResponse(Function<Listener, Future<Void>> sender) {
        Promise<ReplicaResponse> found = Promise.promise();
        sender.apply((from, response) -> {
                    found.tryComplete(response);
                    return true;
                })
                .onFailure(found::tryFail);
        return found.future();
    }

    private Future<Void> start() {
        sendToMissing();
        return done.future();
    }

    private void sendToMissing() {
        for (int i = 0; i < asked.size(); i++) {
            int worker = asked.get(i);
            if (!answered.contains(worker)) {
                proposer.send(worker, request).onSuccess(response -> onResponse(worker, response));
            }
        }
        if (!isDone()) {
            timer = proposer.env().scheduler().schedule(delayMillis, this::onTimer);
        }
    }

    private void onTimer() {
        if (proposer.hasEnded()) {
            done.tryFail(ConsensusException.LEADERSHIP_ENDED);
        } else if (proposer.env().scheduler().nowMillis() >= deadlineMillis) {
            done.tryFail(TIMED_OUT);
        } else {
            delayMillis = proposer.timeLimits().nextResendMillis(delayMillis);
            asked = targets;
            sendToMissing();
        }
    }

    private void onResponse(int worker, ReplicaResponse response) {
        if (isDone() || answered.contains(worker)) {
            return;
        }
        answered = answered.with(worker);
        if (listener.isEnough(worker, response)) {
            timer.cancel();
            done.tryComplete();
        } else if (answered.size() == targets.size()) {
            timer.cancel();
            done.tryFail(TIMED_OUT);
        }
    }

    private boolean isDone() {
        return done.future().isComplete();
    }
}
