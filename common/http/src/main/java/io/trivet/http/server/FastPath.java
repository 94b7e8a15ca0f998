package io.trivet.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.trivet.http.connection.ClientConnection;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.impl.ConnectionBase;
import java.util.Optional;

/**
 * Serves the plain requests for keys on one connection, before their bytes reach the HTTP server of Vert.x. All other
 * bytes go on unchanged. That general path also answers every malformed request.
 */
public final class FastPath {
    private final HttpDispatcher server;
    private final HttpConnection http;
    private final ClientConnection connection;
    private final ContextInternal context;

    public FastPath(HttpDispatcher server, HttpConnection http) {
        this.server = server;
        this.http = http;
        this.connection = ClientConnection.of(http);
        this.context = ((ConnectionBase) http).context();
    }

    /** Returns false if the input is left to the general path. The input must start between two requests. */
    public boolean tryServe(ByteBuf input) {
        // The audit log needs the requests of Vert.x. A stranger's body must stay unread while its token is checked.
        if (input.readableBytes() > FastRequest.MAX_BYTES
                || server.auditor.isPresent()
                || server.callers.isEnabled() && !connection.isTrusted()) {
            return false;
        }
        int maxHeadBytes =
                Math.min(server.settings.sizes().line(), server.settings.sizes().headers());
        Optional<FastExchange> exchange = FastRequest.parse(ByteBufUtil.getBytes(input), maxHeadBytes)
                .flatMap(request -> FastExchange.admit(server, request, connection));
        exchange.ifPresent(admitted -> context.dispatch(admitted, this::serve));
        return exchange.isPresent();
    }

    private void serve(FastExchange exchange) {
        server.fastRequests.increment();
        // Sending all responses of a turn together keeps the code for each step in the CPU's caches.
        exchange.serve(http).onSuccess(response -> context.nettyEventLoop().execute(() -> send(exchange, response)));
    }

    private void send(FastExchange exchange, ApiResponse response) {
        try {
            exchange.send(response);
        } catch (RuntimeException bug) {
            context.reportException(bug);
            connection.abort();
        }
    }
}
