package io.trivet.http.server;

import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.TelemetrySource;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.LongSupplier;

/** Serves every request by the table of routes; each is seen through by an {@link HttpExchange}. */
public final class HttpDispatcher implements Handler<HttpServerRequest> {
    final Vertx vertx;
    final HttpApiSettings settings;
    final RouteTable routes;
    final AccessGuard guard;
    final RequestLimiter admission;
    final TelemetrySource instruments;
    final ResponseWriter writer;

    public HttpDispatcher(
            Vertx vertx,
            HttpApiSettings settings,
            RouteTable routes,
            RequestLimiter admission,
            TelemetrySource instruments,
            LongSupplier wallClock) {
        this.vertx = vertx;
        this.settings = settings;
        this.routes = routes;
        this.guard = new AccessGuard(settings.access());
        this.admission = admission;
        this.instruments = instruments;
        this.writer = new ResponseWriter(vertx, settings.timeouts(), wallClock);
    }

    @Override
    public void handle(HttpServerRequest request) {
        new HttpExchange(this, request).start();
    }

    /** For what the server's decoder could make no sense of. The connection is of no further use. */
    public void handleMalformed(HttpServerRequest request) {
        new HttpExchange(this, request)
                .fail(Undecodable.refusal(request.decoderResult().cause()));
    }
}
