package io.trivet.http.server;

import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.trivet.auth.Authenticator;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.TelemetrySource;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/** Starts an {@link HttpExchange} for each request, and holds the objects that all exchanges share. */
public final class HttpDispatcher implements Handler<HttpServerRequest> {
    final Vertx vertx;
    final HttpApiSettings settings;
    final RouteTable routes;
    final AccessGuard guard;
    final CallerVerifier callers;
    final Optional<HttpAuditor> auditor;
    final RequestLimiter limiter;
    final TelemetrySource telemetry;
    final ResponseWriter writer;
    final LongAdder fastRequests = new LongAdder();

    public HttpDispatcher(
            Vertx vertx,
            HttpApiSettings settings,
            RouteTable routes,
            Authenticator authenticator,
            Optional<HttpAuditor> auditor,
            RequestLimiter limiter,
            TelemetrySource telemetry,
            LongSupplier wallClock) {
        this.vertx = vertx;
        this.settings = settings;
        this.routes = routes;
        this.guard = new AccessGuard(settings.access());
        this.callers = new CallerVerifier(vertx, authenticator, new CredentialsReader(settings.access()));
        this.auditor = auditor;
        this.limiter = limiter;
        this.telemetry = telemetry;
        this.writer = new ResponseWriter(vertx, settings.timeouts(), wallClock);
    }

    /** Any thread may call this. */
    public long fastRequests() {
        return fastRequests.sum();
    }

    @Override
    public void handle(HttpServerRequest request) {
        new HttpExchange(this, request).start();
    }

    /** Rejects a request that Netty could not decode, and closes the connection. */
    public void handleMalformed(HttpServerRequest request) {
        new HttpExchange(this, request)
                .fail(decodingProblem(request.decoderResult().cause()));
    }

    private static ProblemException decodingProblem(Throwable cause) {
        if (cause instanceof TooLongHttpLineException) {
            return new ProblemException(
                    ProblemType.URI_TOO_LONG,
                    "The request line is too long. A key may have at most 1024 bytes before percent-encoding.");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            return new ProblemException(
                    ProblemType.HEADERS_TOO_LARGE, "The headers are too large. Send fewer or shorter headers.");
        }
        return new ProblemException(ProblemType.MALFORMED_REQUEST, "The request is not valid HTTP/1.1.");
    }
}
