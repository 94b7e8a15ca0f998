package io.trivet.http.server;

import io.trivet.auth.Privilege;
import io.trivet.http.server.RequestLimiter.Ticket;
import io.trivet.http.server.RouteTable.Match;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles one request: checks access and limits, reads the body, calls the endpoint and sends the response. */
final class HttpExchange {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);
    private static final String NO_ROUTE = "none";

    /** Smaller status responses are always sent, because operators need them most during overload. */
    private static final int LARGE_STATUS_BYTES = 256 << 10;

    private final HttpDispatcher server;
    private final HttpServerRequest request;
    private final long startNanos = System.nanoTime();
    private final Ticket ticket;
    private final Optional<RequestAudit> audit;
    private boolean accessesKeys;
    private String route = NO_ROUTE;
    private boolean isLongPoll;
    private Optional<Caller> caller = Optional.empty();

    HttpExchange(HttpDispatcher server, HttpServerRequest request) {
        this.server = server;
        this.request = request;
        this.ticket = server.limiter.newTicket();
        this.audit = server.auditor.map(auditor -> auditor.begin(request));
    }

    void start() {
        try {
            if (request.version() == null) {
                throw new ProblemException(ProblemType.MALFORMED_REQUEST, "Only HTTP/1.0 and HTTP/1.1 are supported.");
            }
            RequestTarget target = RequestTarget.parse(request.uri());
            Optional<Match> match = server.routes.find(request.method(), target.path());
            route = match.map(found -> found.route().path().toString()).orElse(NO_ROUTE);
            audit.ifPresent(entry -> entry.setRoute(match, target));
            server.guard.check(request, target);
            // Only users learn that a path does not exist.
            Privilege privilege = match.map(found -> found.route().privilege()).orElse(Privilege.ROUTING);
            if (privilege == Privilege.NONE) {
                dispatch(match, target);
            } else {
                authenticate(privilege, () -> dispatch(match, target));
            }
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    private void authenticate(Privilege privilege, Runnable next) {
        Future<Caller> identified = server.limiter.holdUntilVerified(
                server.callers.identify(request.headers(), request.connection(), privilege),
                BodyFraming.of(request).maxBytesWhilePaused());
        boolean waits = !identified.isComplete();
        if (waits) {
            // Otherwise the body would be lost, because it has no handler yet.
            request.pause();
        }
        identified.onComplete(result -> {
            if (result.succeeded()) {
                caller = Optional.of(result.result());
                audit.ifPresent(entry -> entry.setCaller(result.result()));
                next.run();
            } else {
                fail(result.cause());
            }
            if (waits) {
                request.resume();
            }
        });
    }

    private void dispatch(Optional<Match> match, RequestTarget target) {
        try {
            caller.ifPresent(Caller::requireRole);
            if (match.isPresent()) {
                serve(match.get(), target);
            } else {
                respond(withoutRoute(target));
            }
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    private void succeed(ApiResponse response) {
        audit.ifPresent(entry -> entry.succeed(response.status()));
        respond(response);
    }

    void fail(Throwable failure) {
        audit.ifPresent(entry -> entry.fail(failure));
        respond(errorResponse(failure, route));
    }

    private void serve(Match match, RequestTarget target) {
        Route found = match.route();

        QueryParameters query = QueryParameters.parse(target.query());
        query.allowOnly(found.parameters());
        BodyFraming framing = BodyFraming.of(request);
        framing.check(request.headers(), found.maxBodyBytes());
        accessesKeys = found.kind() == Route.Kind.DATA;
        if (accessesKeys) {
            server.limiter.checkCapacity();
        }
        isLongPoll = found.isLongPoll(query);
        if (isLongPoll) {
            route += "?wait"; // Keeps long polls out of the latency metrics of normal reads.
        }
        readBody(framing, found.maxBodyBytes())
                .compose(bytes -> {
                    if (accessesKeys && !isLongPoll) {
                        ticket.acquireSlot();
                    }
                    if (found.kind() == Route.Kind.ADMIN) {
                        audit.ifPresent(RequestAudit::beginChange);
                    }
                    Future<ApiResponse> response = found.endpoint()
                            .serve(new ApiRequest(
                                    request.headers(),
                                    match.variable(),
                                    query,
                                    bytes,
                                    caller,
                                    audit,
                                    ticket,
                                    disconnected()));
                    return isLongPoll ? unlessRevoked(response) : response;
                })
                .map(response -> requireKeyCheck(found, caller, response))
                .map(this::reserveMemory)
                .onComplete(this::succeed, this::fail);
    }

    /** The caller may have lost access during the wait. Even a 404 would then reveal a change. */
    private Future<ApiResponse> unlessRevoked(Future<ApiResponse> response) {
        return response.transform(
                result -> server.callers.recheck(caller.orElseThrow()).compose(allowed -> response));
    }

    /** An endpoint that forgets to check its keys fails for every user, and therefore in its first test. */
    static ApiResponse requireKeyCheck(Route found, Optional<Caller> caller, ApiResponse response) {
        if (found.needsKeyCheck() && caller.orElseThrow().checks().isEmpty()) {
            response.stream().ifPresent(ApiResponse.StreamedBody::close);
            throw new IllegalStateException("the endpoint has not checked the caller's permissions");
        }
        return response;
    }

    private Optional<Future<Void>> disconnected() {
        if (!isLongPoll) {
            return Optional.empty();
        }
        Promise<Void> disconnected = Promise.promise();
        request.response().closeHandler(disconnected::tryComplete);
        return Optional.of(disconnected.future());
    }

    private Future<byte[]> readBody(BodyFraming framing, int limit) {
        if (framing.isEmpty()) {
            return Future.succeededFuture(new byte[0]);
        }
        long millis = server.settings.timeouts().bodyMillis();
        return RequestBodyReader.read(request, framing, limit, ticket, server.vertx, millis);
    }

    /** A read fails if its response does not fit in memory. A write must not fail here: it has already taken effect. */
    private ApiResponse reserveMemory(ApiResponse response) {
        int bytes = response.body().length;
        if (request.method().equals(HttpMethod.GET) && (accessesKeys || bytes > LARGE_STATUS_BYTES)) {
            ticket.reserveResponse(bytes);
        }
        return response;
    }

    private ApiResponse withoutRoute(RequestTarget target) {
        boolean options = request.method().equals(HttpMethod.OPTIONS);
        String allowed = target.isAsterisk()
                ? "GET, HEAD, OPTIONS, POST, PUT, DELETE"
                : server.routes.allowedMethods(target.path());
        if (options && !allowed.isEmpty()) {
            return ApiResponse.of(204).withHeader(HttpHeaders.ALLOW, allowed);
        }
        throw server.routes.noRoute(request.method(), target.path());
    }

    static ApiResponse errorResponse(Throwable failure, String route) {
        if (failure instanceof ProblemException problem) {
            return problem.toResponse();
        }
        LOG.atError().setCause(failure).addKeyValue("route", route).log("A request failed with an internal error");
        return new ProblemException(
                        ProblemType.INTERNAL_ERROR,
                        "The request failed with an internal error; see this node's log."
                                + " A write may or may not have been applied."
                                + " Read the key to check, or retry with the same Idempotency-Key.")
                .toResponse();
    }

    private void respond(ApiResponse response) {
        // A client that reads slowly still holds memory, but not a request slot.
        ticket.releaseSlot();
        ticket.resize(response.body().length);
        if (response.stream().isPresent() || !ResponseWriter.hasUnsentResponses(request)) {
            send(response);
        } else if (server.limiter.isFull()) {
            // Even error responses pile up if the client keeps sending without reading.
            ResponseWriter.abort(request);
            ticket.release();
        } else {
            // Sending starts the next pipelined request, so let other connections run first.
            server.vertx.setTimer(1, later -> send(response));
        }
    }

    private void send(ApiResponse response) {
        if (request.response().headWritten()) {
            // The body could not be decoded, and another exchange has already sent the error.
            ticket.release();
            return;
        }
        int status = response.status();
        Future<Void> ended = server.writer.send(request, response).onComplete(sent -> {
            ticket.release();
            server.telemetry.recordRequest(route, request.method().name(), status, System.nanoTime() - startNanos);
        });
        response.stream().ifPresent(stream -> endWhenRevoked(stream, ended));
    }

    private void endWhenRevoked(ApiResponse.StreamedBody stream, Future<Void> ended) {
        server.callers.recheckUntil(ended, caller.orElseThrow(), refusal -> {
            audit.ifPresent(entry -> entry.fail(refusal));
            stream.revoke(refusal.getMessage());
        });
    }
}
