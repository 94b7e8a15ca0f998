package io.trivet.system.load;

import io.trivet.support.LocalHttpClient;
import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.trivet.system.support.ProgressLog;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Sends one operation, retrying on the next node until the outcome is known or time runs out. A write keeps its
 * idempotency key across retries.
 */
public final class RetriedOperation {
    public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    /** Shorter than the 30 s for which an idempotency key is valid. */
    private static final long LIMIT_NANOS = 20_000_000_000L;

    private static final long PAUSE_MILLIS = 40;

    /**
     * The settings that a client's operations share.
     *
     * @param home the node to try first
     * @param givesUp whether to stop retrying
     */
    public record Sender(
            Vertx vertx,
            TestHttpClient http,
            NodeRotation ports,
            NodeUnderTest home,
            Recorders recorders,
            BooleanSupplier givesUp) {
        /** Starts at the first node, and gives up when the HTTP client is closed. */
        public Sender(Vertx vertx, TestHttpClient http, NodeRotation ports, Recorders recorders) {
            this(vertx, http, ports, ports.at(0), recorders, http::isClosed);
        }

        public Sender at(NodeUnderTest other) {
            return new Sender(vertx, http, ports, other, recorders, givesUp);
        }

        /** Any index is valid, because the nodes are used in turn. */
        public Sender at(int index) {
            return at(ports.at(index));
        }
    }

    public enum Kind {
        DONE,
        DECLINED,
        NOT_DONE,
        UNKNOWN
    }

    public record Completion(Kind kind, Answer answer, NodeUnderTest through) {}

    private final Sender sender;
    private final Request request;
    private final long startNanos = System.nanoTime();
    private final StringBuilder attemptLog = new StringBuilder();
    private int attempts;
    private boolean unknown;

    public RetriedOperation(Sender sender, Request request) {
        this.sender = sender;
        this.request = request;
    }

    public Future<Completion> run() {
        NodeUnderTest node = sender.ports.after(sender.home, attempts);
        attempts++;
        return sender.http.send(node, request).transform((answer, failure) -> {
            attemptLog
                    .append(attempts > 1 ? ", " : "")
                    .append("%s after %.1f s: %s"
                            .formatted(
                                    node.name(),
                                    ProgressLog.secondsSince(startNanos),
                                    failure == null ? answer.status() : failure.getMessage()));
            if (failure != null) {
                return failed(node, failure);
            }
            sender.recorders.counts().count(Integer.toString(answer.status()));
            return answered(node, answer);
        });
    }

    /** The HTTP method does not identify a read, because a transaction that only reads is a POST. */
    private boolean isRead() {
        return !request.headers().containsKey(IDEMPOTENCY_KEY);
    }

    private Future<Completion> failed(NodeUnderTest node, Throwable failure) {
        boolean notSent = failure instanceof LocalHttpClient.NotSentException;
        sender.recorders.counts().count(notSent ? ResponseCounts.NOT_SENT : ResponseCounts.LOST);
        unknown |= !notSent && !isRead();
        return retry(node, new Answer(0, Optional.empty(), Optional.empty(), failure.toString()));
    }

    private Future<Completion> answered(NodeUnderTest node, Answer answer) {
        return switch (answer.status()) {
            case 200, 201, 204 -> end(Kind.DONE, answer, node);
            case 404 -> absent(answer, node);
            case 409, 412 -> isRead() ? unexpected(answer, node) : end(Kind.DECLINED, answer, node);
            case 503 -> retry(node, answer);
            case 504 -> {
                unknown = true;
                yield isRead() ? unexpected(answer, node) : retry(node, answer);
            }
            case 507 -> isRead() ? unexpected(answer, node) : end(unknown ? Kind.UNKNOWN : Kind.NOT_DONE, answer, node);
            default ->
                answer.content().contains("idempotency-key-too-old")
                        ? end(unknown ? Kind.UNKNOWN : Kind.NOT_DONE, answer, node)
                        : unexpected(answer, node);
        };
    }

    private Future<Completion> absent(Answer answer, NodeUnderTest node) {
        if (isRead()) {
            return end(Kind.DONE, answer, node);
        }
        return request.method().equals(HttpMethod.DELETE) ? end(Kind.DECLINED, answer, node) : unexpected(answer, node);
    }

    private Future<Completion> end(Kind kind, Answer answer, NodeUnderTest node) {
        sender.recorders
                .counts()
                .recordDuration(
                        System.nanoTime() - startNanos,
                        () -> request.method() + " " + request.path() + ": " + attemptLog);
        return Future.succeededFuture(new Completion(kind, answer, node));
    }

    private Future<Completion> unexpected(Answer answer, NodeUnderTest node) {
        return Future.failedFuture(new GuaranteeViolation(
                "%s %s through %s: unexpected status %d after %d attempts: %s",
                request.method(), request.path(), node, answer.status(), attempts, answer.content()));
    }

    private Future<Completion> retry(NodeUnderTest node, Answer answer) {
        if (sender.givesUp.getAsBoolean() || System.nanoTime() - startNanos > LIMIT_NANOS) {
            return end(unknown ? Kind.UNKNOWN : Kind.NOT_DONE, answer, node);
        }
        Promise<Completion> promise = Promise.promise();
        sender.vertx.setTimer(PAUSE_MILLIS, timer -> run().onComplete(promise));
        return promise.future();
    }

    public record Recorders(ResponseCounts counts, CallRecorder recorder) {}
}
