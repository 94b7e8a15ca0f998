package io.trivet.http.server;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.trivet.http.connection.ClientConnection;
import io.trivet.http.server.RequestMemory.Ticket;
import io.trivet.http.server.RouteTable.Match;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Serves one {@link FastRequest}, with the same checks and the same endpoint as {@link HttpExchange}. */
final class FastExchange {

    private static final int HEAD_BYTES = 640;

    private final HttpDispatcher server;
    private final FastRequest request;
    private final ClientConnection connection;
    private final Route route;
    private final String pathVariable;
    private final QueryParameters query;
    private final Ticket ticket;
    private final long startNanos = System.nanoTime();

    private FastExchange(
            HttpDispatcher server,
            FastRequest request,
            ClientConnection connection,
            Match match,
            QueryParameters query) {
        this.server = server;
        this.request = request;
        this.connection = connection;
        this.route = match.route();
        this.pathVariable = match.variable();
        this.query = query;
        this.ticket = server.memory.newTicket();
    }

    /** If a check fails, the general path repeats it and explains the refusal. So no check may have side effects. */
    static Optional<FastExchange> admit(HttpDispatcher server, FastRequest request, ClientConnection connection) {
        try {
            RequestTarget target = RequestTarget.parse(request.uri());
            Match match = server.routes.find(request.method(), target.path()).orElseThrow();
            Route route = match.route();
            server.guard.checkHost(request.headers().get(HttpHeaders.HOST));
            QueryParameters query = QueryParameters.parse(target.query());
            query.allowOnly(route.parameters());
            return route.isLongPoll(query) || request.body().length > route.maxBodyBytes()
                    ? Optional.empty()
                    : Optional.of(new FastExchange(server, request, connection, match, query));
        } catch (ProblemException refused) {
            return Optional.empty();
        }
    }

    /** The future never fails. */
    Future<ApiResponse> serve(HttpConnection http) {
        return identify(http).compose(this::callEndpoint).transform((result, failure) -> {
            ApiResponse response = failure == null ? reserveMemory(result) : errorResponse(failure);
            ticket.resize(response.body().length);
            return Future.succeededFuture(response);
        });
    }

    private Future<Caller> identify(HttpConnection http) {
        try {
            ticket.reserve(request.body().length);
            return server.callers.identify(request.headers(), http, route.privilege());
        } catch (RuntimeException failure) {
            return Future.failedFuture(failure);
        }
    }

    private Future<ApiResponse> callEndpoint(Caller caller) {
        connection.trust(caller.user().name());
        caller.requireRole();
        ApiRequest checked = new ApiRequest(
                request.headers(),
                pathVariable,
                query,
                request.body(),
                Optional.of(caller),
                Optional.empty(),
                ticket,
                ApiRequest.Waiting.JUST_STARTED);
        return server.serve(route, checked, connection);
    }

    /** A write must not fail here, because it has already taken effect. */
    private ApiResponse reserveMemory(ApiResponse response) {
        boolean fits = route.method() != HttpMethod.GET || ticket.hasRoomForResponse(response.body().length);
        return fits ? response : errorResponse(server.memory.overloaded());
    }

    private ApiResponse errorResponse(Throwable failure) {
        return HttpExchange.errorResponse(failure, route.path().toString());
    }

    void send(ApiResponse response) {
        ticket.release();
        int status = response.status();
        connection
                .respondDirectly(encodeHead(response), response.body())
                .addListener(sent -> server.telemetry.recordRequest(
                        route.path().toString(), route.method().name(), status, System.nanoTime() - startNanos));
    }

    /** Returns the status line and the headers, exactly as the general path sends them. */
    private byte[] encodeHead(ApiResponse response) {
        int status = response.status();
        StringBuilder head = new StringBuilder(HEAD_BYTES)
                .append("HTTP/1.1 ")
                .append(status)
                .append(' ')
                .append(HttpResponseStatus.valueOf(status).reasonPhrase())
                .append("\r\nCross-Origin-Resource-Policy: same-origin\r\n");
        server.writer.addCommonHeaders(response);
        for (ApiResponse.Header header : response.headers()) {
            if (header.value().indexOf('\r') >= 0 || header.value().indexOf('\n') >= 0) {
                throw new IllegalStateException("the header " + header.name() + " has a line break");
            }
            head.append(header.name().toString())
                    .append(": ")
                    .append(header.value())
                    .append("\r\n");
        }
        if (status != HttpResponseStatus.NO_CONTENT.code() && status != HttpResponseStatus.NOT_MODIFIED.code()) {
            head.append("content-length: ").append(response.body().length).append("\r\n");
        }
        return head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
