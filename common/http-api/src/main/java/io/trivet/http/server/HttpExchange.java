package io.trivet.http.server;

import io.trivet.auth.Privilege;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitName;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.http.backend.FinishedRequest;
import io.trivet.http.connection.ClientConnection;
import io.trivet.http.server.Caller.KeyCheck;
import io.trivet.http.server.RequestBodyReader.Body;
import io.trivet.http.server.RequestMemory.Ticket;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one request: checks access and limits, reads the body, calls the endpoint and sends the response. Every check
 * belongs here, so that it applies to both paths. {@link RoutedExchange} and {@link FastExchange} only move the bytes.
 */
abstract sealed class HttpExchange permits RoutedExchange, FastExchange {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);
    private static final byte[] NO_BODY = new byte[0];
    private static final long WATCH_REPORT_MILLIS = 5_000;

    final HttpDispatcher server;
    final HttpConnection http;
    final ClientConnection connection;
    final Ticket ticket;

    private final Dialect dialect;
    private final HttpMethod method;
    private final HttpVersion version;
    private final MultiMap headers;
    private final long startNanos = System.nanoTime();
    private final Optional<RequestAudit> audit;
    private String routeLabel = "none";
    private Optional<Caller> caller = Optional.empty();
    private RequestTimeline timeline = RequestTimeline.NONE;
    private Supplier<String> namedKey = () -> "";
    private boolean accessesKeys;
    private boolean isLongPoll;
    private int requestBytes;
    private long reportedBytes;
    private long readyNanos;

    HttpExchange(
            HttpDispatcher server,
            Dialect dialect,
            HttpConnection http,
            HttpMethod method,
            HttpVersion version,
            MultiMap headers) {
        this.server = server;
        this.dialect = dialect;
        this.http = http;
        this.connection = ClientConnection.of(http);
        this.method = method;
        this.version = version;
        this.headers = headers;
        this.ticket = server.memory.newTicket();
        this.audit = server.auditor.map(auditor -> new RequestAudit(auditor, connection.address(), method));
    }

    /** Returns the bytes of the body that this exchange holds from its start. */
    abstract int bufferedBytes();

    /** Throws or fails with a {@link ProblemException}. */
    abstract Future<Body> readBody(BodyFraming framing, int limit);

    /** Completes if the client disconnects before it has the response. */
    abstract Future<Void> disconnected();

    /** Must release the ticket when the connection takes the response, and call {@link #onSent} after the last byte. */
    abstract void send(ApiResponse response, Ticket held);

    final void serve(Route route, RequestTarget target) {
        routeLabel = dialect.labelPrefix() + route.path().toString();
        accessesKeys = route.needsKeyCheck();
        String variable = route.path().variableOf(target.path());
        namedKey = () -> route.keyNamedBy(variable, target.query());
        audit.ifPresent(entry -> entry.setRoute(route, variable, target.query()));
        admit(route.privilege(), target, () -> readAndServe(route, variable, target));
    }

    /**
     * Answers OPTIONS, or rejects the request with 404 or 405. Only users learn that a path does not exist.
     *
     * @param allowed the value of the Allow header, or "" for an unknown path
     */
    final void serveWithoutRoute(RequestTarget target, String allowed) {
        admit(Privilege.ROUTING, target, () -> {
            if (allowed.isEmpty()) {
                throw new ProblemException(
                        ProblemType.NO_SUCH_PATH,
                        "This path does not exist. Keys are at /v1/kv/{key}, and /openapi.yaml lists all paths.");
            }
            if (!method.equals(HttpMethod.OPTIONS)) {
                throw new ProblemException(
                                ProblemType.METHOD_NOT_ALLOWED,
                                "This path does not support " + method.name() + ". Use one of " + allowed + ".")
                        .withHeader(HttpHeaders.ALLOW, allowed);
            }
            send(ApiResponse.of(204).withHeader(HttpHeaders.ALLOW, allowed), ticket);
        });
    }

    /** Runs the next step if the client has access. That step may throw. */
    private void admit(Privilege privilege, RequestTarget target, Runnable next) {
        try {
            server.guard.check(method, version, headers, target);
            ticket.resize(bufferedBytes());
            if (privilege == Privilege.NONE) {
                next.run();
            } else {
                identify(privilege, target).onComplete(identified -> authorize(identified, next), this::fail);
            }
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    private Future<Caller> identify(Privilege privilege, RequestTarget target) {
        Optional<String> otherToken = dialect.token().apply(headers, target);
        otherToken.ifPresent(token -> headers.set(HttpHeaders.AUTHORIZATION, "Bearer " + token));
        Future<Caller> identified = server.callers.identify(headers, http, privilege);
        if (identified.isComplete()) {
            return identified;
        }
        // Otherwise the body would be lost, because it has no handler yet.
        connection.pause();
        connection.onClose(headers::clear);
        return identified.andThen(done -> {
            connection.resume();
            connection.onClose(() -> {});
        });
    }

    private void authorize(Caller identified, Runnable next) {
        if (!connection.isOpen()) {
            ticket.release();
            return;
        }
        try {
            String key = accessesKeys && identified.users().size() > 1 ? namedKey.get() : "";
            if (!key.isEmpty()) {
                boolean reads = method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD);
                identified.expect(new KeyCheck(reads ? KeyCheck.Kind.READ : KeyCheck.Kind.WRITE, Bytes.utf8(key)));
            }
            ticket.chargeTo(identified);
            caller = Optional.of(identified);
            timeline = identified.timeline();
            audit.ifPresent(entry -> entry.setCaller(identified));
            Optional<LimitName> refusal = connection.trust(identified.payer());
            if (refusal.isPresent()) {
                connection.closeAfterResponse();
                throw ProblemException.overloaded(
                        refusal.get().label(),
                        "Your user holds its whole share of this node's connections. Nothing was changed."
                                + " Close some connections, or use another node.");
            }
            identified.requireRole();
            next.run();
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    private void readAndServe(Route route, String variable, RequestTarget target) {
        QueryParameters query = QueryParameters.parse(target.query());
        query.allowOnly(route.parameters());
        route.checkConditions(headers);
        BodyFraming framing = BodyFraming.of(version, headers);
        framing.check(headers, route.maxBodyBytes());
        isLongPoll = query.has(dialect.longPollParameter());
        if (isLongPoll) {
            routeLabel += "?wait"; // Keeps long polls out of the latency metrics of normal reads.
        }
        receiveBody(framing, route.maxBodyBytes())
                .compose(bytes -> {
                    if (route.kind() == Route.Kind.ADMIN) {
                        audit.ifPresent(RequestAudit::beginChange);
                    }
                    boolean waits = route.mayNoticeDisconnect(target.query());
                    Optional<Future<Void>> gone = waits ? Optional.of(disconnected()) : Optional.empty();
                    Future<ApiResponse> response = server.serve(
                            route, new ApiRequest(headers, variable, query, bytes, caller, audit, ticket, 0, gone));
                    // Even a 404 would reveal a change.
                    return isLongPoll ? unlessRevoked(response) : response;
                })
                .map(response -> reserveMemory(route, response))
                .onComplete(this::succeed, this::fail);
    }

    private Future<byte[]> receiveBody(BodyFraming framing, int limit) {
        if (framing.isEmpty()) {
            return Future.succeededFuture(NO_BODY);
        }
        return timeline.measure("receive", readBody(framing, limit)).compose(body -> {
            requestBytes = body.bytes().length;
            ticket.resize(requestBytes);
            Future<byte[]> bytes = Future.succeededFuture(body.bytes());
            return body.isLate() ? unlessRevoked(bytes) : bytes;
        });
    }

    /** The caller may have lost its access while the client or this node was waiting. */
    private <T> Future<T> unlessRevoked(Future<T> awaited) {
        return awaited.transform(result -> caller.map(server.callers::recheck)
                .orElseGet(Future::succeededFuture)
                .compose(allowed -> awaited));
    }

    /**
     * A read of keys fails if its response does not fit in memory. A write must not fail here, because it has already
     * taken effect. Operators need the status of the cluster most during overload.
     */
    private ApiResponse reserveMemory(Route route, ApiResponse response) {
        if (method.equals(HttpMethod.GET) && route.accessesKeys()) {
            ticket.reserveResponse(response.body().length);
        }
        return response;
    }

    private void succeed(ApiResponse response) {
        readyNanos = System.nanoTime();
        audit.ifPresent(entry -> entry.succeed(response.status()));
        send(response, ticket);
    }

    final void fail(Throwable failure) {
        readyNanos = System.nanoTime();
        audit.ifPresent(entry -> entry.fail(failure));
        send(dialect.errorResponse().apply(toProblem(failure)), ticket);
    }

    private ProblemException toProblem(Throwable failure) {
        if (failure instanceof ProblemException problem) {
            return problem;
        }
        LOG.atError().setCause(failure).addKeyValue("route", routeLabel).log("A request failed with an internal error");
        return new ProblemException(
                ProblemType.INTERNAL_ERROR,
                "The request failed with an internal error; see this node's log."
                        + " A write may or may not have been applied."
                        + " Read the data to check, or retry with the same Idempotency-Key.");
    }

    final void onSent(int status, long responseBytes) {
        server.telemetry.recordRequest(routeLabel, method.name(), status, System.nanoTime() - startNanos);
        recordActivity(status, responseBytes);
    }

    private void recordActivity(int status, long responseBytes) {
        if (accessesKeys) {
            // A user must not plant names among the keys of others. Consul's sessions only check some writable prefix.
            boolean hasOwnKeys = caller.isPresent() && status != 403 && !routeLabel.contains("/session/");
            // This runs for every request, so it avoids lambdas, which are often not inlined.
            server.telemetry.recordActivity(new FinishedRequest(
                    routeLabel,
                    method.equals(HttpMethod.GET) || method.equals(HttpMethod.HEAD),
                    isLongPoll || routeLabel.equals(FinishedRequest.WATCH_ROUTE),
                    status,
                    caller.isPresent() ? caller.get().user().name() : FinishedRequest.UNAUTHENTICATED,
                    connection.address(),
                    hasOwnKeys ? caller.get().usedKeys() : List.of(),
                    requestBytes + responseBytes - reportedBytes,
                    requestBytes,
                    (System.nanoTime() - startNanos) / 1_000,
                    new FinishedRequest.Timing(method.name(), headers, startNanos, readyNanos, timeline)));
            reportedBytes = responseBytes;
        }
    }

    /** Ends a streamed response once the caller loses its access. A watch also reports its bytes while it is open. */
    final void follow(ApiResponse.StreamedBody stream, Future<Void> ended, LongSupplier sentBytes) {
        if (routeLabel.equals(FinishedRequest.WATCH_ROUTE)) {
            long timer = server.vertx.setPeriodic(
                    WATCH_REPORT_MILLIS, tick -> recordActivity(FinishedRequest.STILL_OPEN, sentBytes.getAsLong()));
            ended.onComplete(done -> server.vertx.cancelTimer(timer));
        }
        server.callers.recheckUntil(ended, caller.orElseThrow(), refusal -> {
            audit.ifPresent(entry -> entry.fail(refusal));
            stream.revoke(refusal.getMessage());
        });
    }
}
