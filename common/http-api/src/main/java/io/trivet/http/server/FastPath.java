package io.trivet.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.trivet.http.connection.ClientConnection;
import io.trivet.http.connection.HttpServerInternals;
import io.vertx.core.http.HttpConnection;
import java.util.Optional;

/**
 * Serves the plain requests for keys on one connection, before their bytes reach the HTTP server of Vert.x. All other
 * bytes go on unchanged. That general path also answers every malformed request.
 */
public final class FastPath {
    private final HttpDispatcher server;
    private final ApiRouter routes;
    private final HttpConnection http;
    private final ClientConnection connection;

    public FastPath(HttpDispatcher server, ApiRouter routes, HttpConnection http) {
        this.server = server;
        this.routes = routes;
        this.http = http;
        this.connection = ClientConnection.of(http);
    }

    /** Returns false if the input is left to the general path. The input must start between two requests. */
    public boolean tryServe(ByteBuf input) {
        // A stranger's body must stay unread while its token is checked.
        if (input.readableBytes() > FastRequest.MAX_BYTES || server.callers.isEnabled() && !connection.isTrusted()) {
            return false;
        }
        int maxHeadBytes =
                Math.min(server.settings.sizes().line(), server.settings.sizes().headers());
        return FastRequest.parse(ByteBufUtil.getBytes(input), maxHeadBytes)
                .map(this::tryServe)
                .orElse(false);
    }

    private boolean tryServe(FastRequest request) {
        RequestTarget target;
        try {
            target = RequestTarget.parse(request.uri());
        } catch (ProblemException malformed) {
            return false;
        }
        // Only Vert.x tells an endpoint that its client has left.
        Optional<Route> route = routes.find(request.method(), target.path())
                .filter(found -> !found.mayNoticeDisconnect(target.query()));
        if (route.isPresent()) {
            server.fastRequests.increment();
            HttpServerInternals.dispatch(
                    http, () -> new FastExchange(server, http, request).serve(route.get(), target));
        }
        return route.isPresent();
    }
}
