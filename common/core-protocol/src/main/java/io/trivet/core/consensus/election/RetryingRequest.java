package io.trivet.core.consensus.election;

import io.trivet.core.Scheduler.Cancellable;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Sends a request to replicas and resends it with backoff until enough of them have answered. It fails on a timeout, or
 * when the proposer ends. Answers arrive through futures, so a late answer cannot count for a later request.
 *
 * <p>The kind of the request selects the timeout and the resends, unless you override them before you send it.
 */
public final class RetryingRequest<R> {
    private static final ConsensusException TIMED_OUT = new ConsensusException("too few replicas responded in time");
    private static final long BY_KIND = -1;

    /** Receives the first answer of each replica. */
    @FunctionalInterface
    public interface Listener<R> {
        boolean isEnough(int worker, R answer);
    }

    private final Proposer proposer;
    private final WorkerSet targets;
    private final ReplicaRequest<R> request;
    private final Promise<R> done = Promise.promise();
    private WorkerSet asked;
    private WorkerSet answered = WorkerSet.empty();
    private long deadlineMillis;
    private long delayMillis = BY_KIND;
    private Cancellable timer = () -> {};

    RetryingRequest(Proposer proposer, WorkerSet targets, ReplicaRequest<R> request) {
        this.proposer = proposer;
        this.targets = targets;
        this.request = request;
        this.asked = targets;
        this.deadlineMillis = nowMillis() + proposer.timeLimits().timeoutMillis(request);
    }

    /** Asks only these replicas at first. The resends go to all targets. */
    public RetryingRequest<R> startingWith(WorkerSet first) {
        asked = first;
        return this;
    }

    public RetryingRequest<R> withTimeout(long millis) {
        deadlineMillis = nowMillis() + millis;
        return this;
    }

    public RetryingRequest<R> withFirstResendAfter(long millis) {
        delayMillis = millis;
        return this;
    }

    /** Sends the request, and returns the first answer of any replica. */
    public Future<R> sendUntilAnswered() {
        return sendUntil((worker, answer) -> true);
    }

    /** Sends the request until enough replicas have answered, and returns the answer of each. */
    public Future<Map<Integer, R>> collectUntil(Predicate<WorkerSet> areEnough) {
        Map<Integer, R> answers = new TreeMap<>();
        return sendUntil((worker, answer) -> {
                    answers.put(worker, answer);
                    return areEnough.test(answered);
                })
                .map(answers);
    }

    /** Sends the request until the listener has enough answers, and returns the last one. */
    public Future<R> sendUntil(Listener<R> listener) {
        if (delayMillis == BY_KIND) {
            delayMillis = proposer.timeLimits().firstResendMillis(request, asked);
        }
        sendToMissing(listener);
        return done.future();
    }

    private void sendToMissing(Listener<R> listener) {
        for (int i = 0; i < asked.size(); i++) {
            int worker = asked.get(i);
            if (!answered.contains(worker)) {
                proposer.sendOnce(worker, request).onSuccess(answer -> onAnswer(worker, answer, listener));
            }
        }
        if (!isDone()) {
            timer = proposer.env().scheduler().schedule(delayMillis, () -> onTimer(listener));
        }
    }

    private void onTimer(Listener<R> listener) {
        if (proposer.hasEnded()) {
            done.tryFail(ConsensusException.LEADERSHIP_ENDED);
        } else if (nowMillis() >= deadlineMillis) {
            done.tryFail(TIMED_OUT);
        } else {
            delayMillis = proposer.timeLimits().nextResendMillis(delayMillis);
            asked = targets;
            sendToMissing(listener);
        }
    }

    private void onAnswer(int worker, R answer, Listener<R> listener) {
        if (isDone() || answered.contains(worker)) {
            return;
        }
        answered = answered.with(worker);
        if (listener.isEnough(worker, answer)) {
            timer.cancel();
            done.tryComplete(answer);
        } else if (answered.size() == targets.size()) {
            timer.cancel();
            done.tryFail(TIMED_OUT);
        }
    }

    private long nowMillis() {
        return proposer.env().scheduler().nowMillis();
    }

    private boolean isDone() {
        return done.future().isComplete();
    }
}
