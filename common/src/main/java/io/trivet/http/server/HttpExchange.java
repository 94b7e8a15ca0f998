package io.trivet.http.server;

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

/** One request, from its header to the last byte of its answer. */
final class HttpExchange {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);
    private static final String NO_ROUTE = "none";

    /** Smaller views are always answered: operators need them most when the node is overloaded. */
    private static final int LARGE_STATUS_BYTES = 256 << 10;

    private final HttpDispatcher server;
    private final HttpServerRequest request;
    private final long startNanos = System.nanoTime();
    private final Ticket ticket;
    private boolean accessesKeys;
    private String route = NO_ROUTE;
    private boolean isLongPoll;

    HttpExchange(HttpDispatcher server, HttpServerRequest request) {
        this.server = server;
        this.request = request;
        this.ticket = server.admission.newTicket();
    }

    void start() {
        try {
            if (request.version() == null) {
                throw new ProblemException(
                        ProblemType.MALFORMED_REQUEST, "HTTP is spoken here in versions 1.0 and 1.1.");
            }
            RequestTarget target = RequestTarget.parse(request.uri());
            Optional<Match> match = server.routes.find(request.method(), target.path());
            boolean isPublic = match.filter(found -> found.route().kind() == Route.Kind.PUBLIC)
                    .isPresent();
            server.guard.check(request, target, isPublic);
            if (match.isPresent()) {
                serve(match.get(), target);
            } else {
                respond(withoutRoute(target));
            }
        } catch (RuntimeException failure) {
            fail(failure);
        }
    }

    void fail(Throwable failure) {
        respond(errorResponse(failure));
    }

    private void serve(Match match, RequestTarget target) {
        Route found = match.route();
        route = found.path().toString();
        QueryParameters query = QueryParameters.parse(target.query());
        query.allowOnly(found.parameters());
        BodyFraming framing = BodyFraming.of(request);
        framing.check(request.headers(), found.maxBodyBytes());
        accessesKeys = found.kind() == Route.Kind.DATA;
        if (accessesKeys) {
            server.admission.checkCapacity();
        }
        isLongPoll = found.isLongPoll(query);
        if (isLongPoll) {
            route += "?wait"; // Its time says nothing about how fast others are.
        }
        readBody(framing, found.maxBodyBytes())
                .compose(bytes -> {
                    if (accessesKeys && !isLongPoll) {
                        ticket.acquireSlot();
                    }
                    return found.endpoint()
                            .serve(new ApiRequest(
                                    request.headers(), match.variable(), query, bytes, ticket, disconnected()));
                })
                .map(this::reserveMemory)
                .onComplete(result -> respond(result.succeeded() ? result.result() : errorResponse(result.cause())));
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

    /** The answer to a read is refused if it does not fit. The answer to a write is not: the write has taken effect. */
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

    private ApiResponse errorResponse(Throwable failure) {
        if (failure instanceof ProblemException refusal) {
            return refusal.toResponse();
        }
        LOG.atError().setCause(failure).addKeyValue("route", route).log("a request failed by a mistake in the server");
        return new ProblemException(
                        ProblemType.INTERNAL_ERROR,
                        "A mistake in the server: its log says more. Whether anything was written is not known; read"
                                + " the key, or send the request again with the same Idempotency-Key.")
                .toResponse();
    }

    private void respond(ApiResponse response) {
        // A client that does not read its answer keeps the bytes, but not the place.
        ticket.releaseSlot();
        ticket.resize(response.body().length);
        if (response.stream().isPresent() || !ResponseWriter.hasUnsentResponses(request)) {
            send(response);
        } else if (server.admission.isFull()) {
            // Even refusals take memory if the client asks again and again without reading them.
            ResponseWriter.abort(request);
            ticket.release();
        } else {
            // The next pipelined request starts when this one is answered. Other connections get their turn first.
            server.vertx.setTimer(1, later -> send(response));
        }
    }

    private void send(ApiResponse response) {
        if (request.response().headWritten()) {
            // What followed its header made no sense, and was refused by another exchange.
            ticket.release();
            return;
        }
        int status = response.status();
        server.writer.send(request, response).onComplete(sent -> {
            ticket.release();
            server.instruments.recordRequest(route, request.method().name(), status, System.nanoTime() - startNanos);
        });
    }
}
