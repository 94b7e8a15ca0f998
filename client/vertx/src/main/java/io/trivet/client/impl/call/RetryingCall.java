package io.trivet.client.impl.call;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.RequestOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;

/**
 * Sends one request to one node after another, until it has a result or its deadline has come.
 *
 * <p>A slow response alone causes no retry, because that would add load to a busy cluster. The call moves on if the
 * node also ignores a probe, or misses the timeout that it was given. The earlier attempt stays open and may still win.
 */
final class RetryingCall<T> {
    private static final int MAX_OPEN_ATTEMPTS = 3;
    private static final int IMMEDIATE_RETRIES = 2;
    private static final int MAX_DOUBLINGS = 2;
    private static final long MIN_NODE_TIMEOUT_MILLIS = 100;
    private static final long MAX_NODE_TIMEOUT_MILLIS = 20_000;
    private static final long MAX_CHECK_PAUSE_MILLIS = 1_000;

    /** The time for a node's explanation of its timeout to arrive. */
    private static final long RESPONSE_MILLIS = 100;

    private static final long NEVER = Long.MAX_VALUE;

    private final CallDispatcher client;
    private final NodeRequest<T> request;
    private final long waitUntil;
    private final long callersDeadline;
    private final Promise<T> result = Promise.promise();
    private final List<Attempt> open = new ArrayList<>(1);
    private final FailedAttempts failed = new FailedAttempts();
    private long deadline;
    private long wakeAt = NEVER;
    private String authorization;
    private boolean authorizing;
    private boolean authorized;
    private boolean retrying;
    private int attempts;

    /** The attempt that the call waits for, or null during a pause. */
    private Attempt awaited;

    /** A final rejection that waits briefly for an open attempt, which may still tell the outcome. */
    private Problem rejection;

    RetryingCall(CallDispatcher client, NodeRequest<T> request, long deadline) {
        this.client = client;
        this.request = request;
        this.callersDeadline = deadline;
        this.deadline = deadline;
        this.waitUntil = ResponseTimes.now() + request.waitMillis;
    }

    Future<T> result() {
        return result.future();
    }

    /** The delay comes before the token. Otherwise a caller that repeats a call after a failing supplier would spin. */
    void start(long delayMillis) {
        retrying = delayMillis > 0;
        retryAfter(delayMillis);
    }

    private void authorize() {
        authorizing = true;
        wakeAt = NEVER;
        client.authorization()
                .onComplete(
                        header -> {
                            authorization = header;
                            authorized = true;
                            send();
                        },
                        cause -> fail(Problem.local("no-token", "The option 'tokenSupplier' failed: " + cause)));
    }

    /** Ends the call at the last tick before its deadline, so that the call never exceeds its timeout. */
    void onTick(long now) {
        if (result.future().isComplete()) {
            return;
        }
        if (now + 2 * CallDispatcher.TICK_MILLIS >= deadline) {
            timeOut();
        } else if (awaited != null) {
            checkAwaited(now);
        } else if (now >= wakeAt) {
            send();
        }
    }

    private void checkAwaited(long now) {
        Attempt attempt = awaited;
        long patience = attempt.node.patienceMillis();
        long age = now - attempt.startedAt;
        if (now - patience >= attempt.dueAt) {
            send();
            return;
        }
        if (age < patience) {
            return;
        }
        if (client.options().isLoadBalancer()) {
            // A probe would reach any node. Only another connection can get past a paused node.
            long waitedMillis = now - Math.max(attempt.startedAt, waitUntil);
            int doublings = Math.min(open.size(), MAX_DOUBLINGS);
            boolean late = waitedMillis >= patience << doublings;
            if (late
                    && request.kind != NodeRequest.Kind.SLOW
                    && !attempt.node.poolFor(request).isExhausted()) {
                send();
            }
        } else if (attempt.node.isSilent()) {
            if (now >= wakeAt) {
                wakeAt = now + Math.min(age, MAX_CHECK_PAUSE_MILLIS);
                attempt.node.probe();
            }
            if (!attempt.node.isReady()) {
                leaveSilentNode();
            }
        }
    }

    private void leaveSilentNode() {
        RemoteNode other = chooseNode();
        if (open.stream().noneMatch(attempt -> attempt.node == other)) {
            sendTo(other);
        }
    }

    private RemoteNode chooseNode() {
        if (request.address != null) {
            return client.nodes().seed(request.address);
        }
        noteOpenAttempts();
        return client.nodes().choose(request.key != null ? request.key : request.routingHint, failed.nodes());
    }

    private void noteOpenAttempts() {
        for (Attempt attempt : open) {
            failed.addSilence(attempt.node, attempt.exchange.wasSent());
        }
    }

    private void retryAfter(long millis) {
        awaited = null;
        wakeAt = ResponseTimes.now() + millis;
        if (millis == 0) {
            send();
        }
    }

    private void send() {
        if (authorized) {
            sendTo(chooseNode());
        } else {
            authorize();
        }
    }

    private void sendTo(RemoteNode node) {
        // A retry that cannot finish would only turn "not done" into "unknown".
        long needed = attempts == 0 && !retrying ? 0 : MIN_NODE_TIMEOUT_MILLIS + RESPONSE_MILLIS;
        if (result.future().isComplete() || rejection != null || deadline - ResponseTimes.now() <= needed) {
            return;
        }
        if (open.size() == MAX_OPEN_ATTEMPTS) {
            // The oldest attempt stays, because it finishes first if the cluster is merely slow.
            abandon(open.remove(1));
        }
        Attempt attempt = new Attempt(node);
        attempts++;
        awaited = attempt;
        open.add(attempt);
        wakeAt = attempt.startedAt;
        attempt.exchange.start().onComplete(response -> {
            if (!open.remove(attempt)) {
                return;
            }
            if (response.succeeded()) {
                onResponse(attempt, response.result());
            } else {
                onFailure(attempt, response.cause());
            }
        });
    }

    private void onResponse(Attempt attempt, NodeResponse response) {
        attempt.node.onResponse(attempt.sentAt);
        if (request.key != null && response.replica() != null) {
            client.nodes().onServed(request.key, response.replica());
            if (request.measuresNode()) {
                client.times().record(ResponseTimes.now() - attempt.sentAt);
            }
        }
        boolean isResult = request.isResult(response);
        T value;
        try {
            request.advanceSession(response);
            value = isResult ? request.decoder.apply(response) : null;
        } catch (RuntimeException malformed) {
            request.certainty.addDoubt();
            retry(attempt, Problem.malformed(malformed), false);
            return;
        }
        if (!isResult) {
            onProblem(attempt, response, Problem.of(response.status(), response.body()));
            return;
        }
        abandonAll();
        request.sentAt = attempt.sentAt;
        result.complete(value);
    }

    private void onProblem(Attempt attempt, NodeResponse response, Problem problem) {
        if (problem.leavesDoubt()) {
            request.certainty.addDoubt();
        }
        if (problem.rejectsIdempotencyKeyTime()) {
            long leadMillis = client.keys().onRejected(response, problem);
            if (open.isEmpty() && request.certainty.renewKey(leadMillis)) {
                rejection = null;
                deadline = callersDeadline;
                failed.setProblem(problem);
                retryAfter(attempts <= IMMEDIATE_RETRIES ? 0 : CallDispatcher.TICK_MILLIS);
                return;
            }
        }
        if (problem.isRetryable()) {
            if (!problem.isOverload()) {
                attempt.node.probe();
            }
            retry(attempt, problem, !problem.isOverload());
        } else if (shouldAwaitOpenAttempts(problem)) {
            rejection = problem;
            deadline =
                    Math.min(deadline, ResponseTimes.now() + 2 * client.times().patienceMillis());
        } else {
            fail(problem);
        }
    }

    /** Abandoning an attempt that was sent would turn a refusal, such as a 403, into an unknown outcome. */
    private boolean shouldAwaitOpenAttempts(Problem problem) {
        if (problem.rejectsIdempotencyKeyTime()) {
            return !open.isEmpty();
        }
        // The holder of a lost lease must learn that at once.
        return request.certainty.isWrite()
                && !problem.isLeaderDecision()
                && !problem.isLeaseLost()
                && open.stream().anyMatch(attempt -> attempt.exchange.wasSent());
    }

    private void onFailure(Attempt attempt, Throwable cause) {
        if (attempt.exchange.wasSent()) {
            request.certainty.addDoubt();
        }
        if (cause instanceof NodeExchange.TooLargeException) {
            fail(Problem.local("response-too-large", cause.getMessage()));
        } else {
            attempt.node.onConnectionFailure();
            retry(attempt, FailedAttempts.unreachable(cause), true);
        }
    }

    private void retry(Attempt attempt, Problem problem, boolean promptly) {
        failed.add(attempt.node, problem);
        if (attempt == awaited) {
            boolean immediate = promptly && attempts <= IMMEDIATE_RETRIES;
            retryAfter(immediate ? 0 : ResponseTimes.backoffMillis(attempts, request.maxBackoffMillis));
        }
    }

    private void timeOut() {
        noteOpenAttempts();
        if (authorizing && !authorized) {
            fail(Problem.local("no-token", "The option 'tokenSupplier' gave no token within the timeout."));
        } else {
            // Later calls must learn about a paused node, even if this timeout was too short to find out.
            open.stream()
                    .map(attempt -> attempt.node)
                    .filter(RemoteNode::isSilent)
                    .forEach(RemoteNode::probe);
            fail(rejection != null ? rejection : failed.summary());
        }
    }

    void fail(Problem problem) {
        abandonAll();
        request.failure = problem;
        result.tryFail(request.certainty.toFailure(problem));
    }

    private void abandonAll() {
        while (!open.isEmpty()) {
            abandon(open.removeLast());
        }
    }

    private void abandon(Attempt attempt) {
        if (attempt.exchange.wasSent()) {
            request.certainty.addDoubt();
        }
        attempt.exchange.abort(new CancellationException());
    }

    /** A node gets only part of the time, because it may be cut off from a cluster that works. */
    private long nodeTimeoutMillis(RemoteNode node, long leftMillis) {
        long share = request.kind == NodeRequest.Kind.SLOW ? leftMillis * 2 / 3 : 10 * node.patienceMillis() * attempts;
        long longest = Math.min(MAX_NODE_TIMEOUT_MILLIS, leftMillis - RESPONSE_MILLIS);
        return Math.max(MIN_NODE_TIMEOUT_MILLIS, Math.min(share, longest));
    }

    /** One send of the request to a node. */
    private final class Attempt {
        final RemoteNode node;
        final NodeExchange exchange;
        final long startedAt = ResponseTimes.now();
        long sentAt;
        long dueAt = NEVER;

        Attempt(RemoteNode node) {
            this.node = node;
            this.exchange = new NodeExchange(
                    node.poolFor(request),
                    this::head,
                    request.body,
                    client.options().getMaxResponseBytes());
        }

        private RequestOptions head() {
            sentAt = ResponseTimes.now();
            long timeout = nodeTimeoutMillis(node, deadline - sentAt);
            dueAt = request.limitedByNode ? NEVER : Math.max(sentAt, waitUntil) + timeout;
            RequestOptions head = request.head(timeout, Math.max(MIN_NODE_TIMEOUT_MILLIS, waitUntil - sentAt));
            String key = request.certainty.key(client.keys());
            if (key != null) {
                head.putHeader("idempotency-key", key);
            }
            return authorization == null ? head : head.putHeader(HttpHeaders.AUTHORIZATION, authorization);
        }
    }
}
