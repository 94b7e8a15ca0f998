package io.trivet.http.server;

import io.trivet.auth.Privilege;
import io.trivet.http.connection.ClientConnection;
import io.trivet.http.server.RequestMemory.Ticket;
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

    private final HttpDispatcher server;
    private final HttpServerRequest request;
    private final ClientConnection connection;
    private final long startNanos = System.nanoTime();
    private final Ticket ticket;
    private final Optional<RequestAudit> audit;
    private String route = NO_ROUTE;
    private Optional<Caller> caller = Optional.empty();

    HttpExchange(HttpDispatcher server, HttpServerRequest request) {
        this.server = server;
        this.request = request;
        this.connection = ClientConnection.of(request.connection());
        this.ticket = server.memory.newTicket();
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
        Future<Caller> identified = server.callers.identify(request.headers(), request.connection(), privilege);
        if (!identified.isComplete()) {
            // Otherwise the body would be lost, because it has no handler yet.
            connection.pause();
            connection.onClose(request.headers()::clear);
        }
        identified.onComplete(result -> {
            connection.resume();
            connection.onClose(() -> {});
            if (result.failed()) {
                fail(result.cause());
            } else if (connection.isOpen()) {
                connection.trust(result.result().user().name());
                caller = Optional.of(result.result());
                audit.ifPresent(entry -> entry.setCaller(result.result()));
                next.run();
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
        boolean isLongPoll = found.isLongPoll(query);
        if (isLongPoll) {
            route += "?wait"; // Keeps long polls out of the latency metrics of normal reads.
        }
        readBody(framing, found.maxBodyBytes())
                .compose(bytes -> {
                    if (found.kind() == Route.Kind.ADMIN) {
                        audit.ifPresent(RequestAudit::beginChange);
                    }
                    ApiRequest.Waiting waiting = isLongPoll ? untilDisconnected() : ApiRequest.Waiting.JUST_STARTED;
                    Future<ApiResponse> response = server.serve(
                            found,
                            new ApiRequest(
                                    request.headers(), match.variable(), query, bytes, caller, audit, ticket, waiting),
                            connection);
                    // Even a 404 would reveal a change.
                    return isLongPoll ? unlessRevoked(response) : response;
                })
                .map(response -> reserveMemory(found, response))
                .onComplete(this::succeed, this::fail);
    }

    /** The caller may have lost its access while the client or this node was waiting. */
    private <T> Future<T> unlessRevoked(Future<T> awaited) {
        return awaited.transform(result -> caller.map(server.callers::recheck)
                .orElseGet(Future::succeededFuture)
                .compose(allowed -> awaited));
    }

    private ApiRequest.Waiting untilDisconnected() {
        Promise<Void> disconnected = Promise.promise();
        request.response().closeHandler(disconnected::tryComplete);
        return new ApiRequest.Waiting(0, Optional.of(disconnected.future()));
    }

    private Future<byte[]> readBody(BodyFraming framing, int limit) {
        if (framing.isEmpty()) {
            return Future.succeededFuture(new byte[0]);
        }
        return RequestBodyReader.read(request, framing, limit, server).compose(body -> {
            ticket.resize(body.bytes().length);
            Future<byte[]> bytes = Future.succeededFuture(body.bytes());
            return body.isLate() ? unlessRevoked(bytes) : bytes;
        });
    }

    /**
     * A read of keys fails if its response does not fit in memory. A write must not fail here, because it has already
     * taken effect. Operators need the status of the cluster most during overload.
     */
    private ApiResponse reserveMemory(Route found, ApiResponse response) {
        if (request.method().equals(HttpMethod.GET) && found.kind() == Route.Kind.DATA) {
            ticket.reserveResponse(response.body().length);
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
        // From here on, the connection counts the response.
        ticket.release();
        if (request.response().headWritten()) {
            // The body could not be decoded, and another exchange has already sent the error.
            return;
        }
        int status = response.status();
        Future<Void> ended = server.writer
                .send(request, response)
                .onComplete(sent -> server.telemetry.recordRequest(
                        route, request.method().name(), status, System.nanoTime() - startNanos));
        response.stream().ifPresent(stream -> endWhenRevoked(stream, ended));
    }

    private void endWhenRevoked(ApiResponse.StreamedBody stream, Future<Void> ended) {
        server.callers.recheckUntil(ended, caller.orElseThrow(), refusal -> {
            audit.ifPresent(entry -> entry.fail(refusal));
            stream.revoke(refusal.getMessage());
        });
    }
}
