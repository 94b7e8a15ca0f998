package io.trivet.http.server;

import io.trivet.http.backend.HttpApiSettings.Timeouts;
import io.trivet.http.connection.ClientConnection;
import io.trivet.http.connection.HttpServerInternals;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.function.LongSupplier;

/** Writes responses with their common headers, and disposes of unread request bodies. */
final class ResponseWriter {
    /** An unread body up to this size is discarded to keep the connection. A larger body closes the connection. */
    private static final long MAX_DISCARDED_BYTES = 64 << 10;

    private static final int NOT_MODIFIED = 304;

    private static final CharSequence CONTENT_TYPE_OPTIONS = HttpHeaders.createOptimized("X-Content-Type-Options");
    private static final CharSequence SECURITY_POLICY = HttpHeaders.createOptimized("Content-Security-Policy");

    private final Vertx vertx;
    private final Timeouts timeouts;
    private final LongSupplier wallClock;
    private final HttpDate date = new HttpDate();

    ResponseWriter(Vertx vertx, Timeouts timeouts, LongSupplier wallClock) {
        this.vertx = vertx;
        this.timeouts = timeouts;
        this.wallClock = wallClock;
    }

    /** Completes when the last byte has been written or the connection has failed. */
    Future<Void> send(HttpServerRequest request, ApiResponse apiResponse) {
        HttpServerResponse response = request.response();
        response.setStatusCode(apiResponse.status());
        addCommonHeaders(apiResponse);
        apiResponse.headers().forEach(header -> response.headers().add(header.name(), header.value()));
        UnreadBody unread = UnreadBody.of(request);
        if (unread.closes()) {
            ClientConnection.of(request.connection()).closeAfterResponse();
        }
        Future<Void> sent = end(request, apiResponse);
        if (unread.exists()) {
            linger(request);
        }
        return sent;
    }

    /** Stops stored HTML from running scripts in the console's origin, and caches from serving stale values. */
    void addCommonHeaders(ApiResponse response) {
        response.withHeader(HttpHeaders.DATE, date.formatCached(wallClock.getAsLong()))
                .withHeader(HttpHeaders.CACHE_CONTROL, response.has(HttpHeaders.ETAG) ? "no-cache" : "no-store")
                .withHeader(CONTENT_TYPE_OPTIONS, "nosniff")
                .withHeader(SECURITY_POLICY, "sandbox; default-src 'none'");
    }

    private Future<Void> end(HttpServerRequest request, ApiResponse apiResponse) {
        if (apiResponse.stream().isPresent()) {
            return stream(request, apiResponse.stream().get());
        }
        byte[] body = apiResponse.body();
        if (request.method().equals(HttpMethod.HEAD)) {
            // A 304 would have to state the length of the value, which is not known here.
            if (apiResponse.status() != NOT_MODIFIED) {
                request.response().putHeader(HttpHeaders.CONTENT_LENGTH, Integer.toString(body.length));
            }
            return request.response().end();
        }
        return request.response().end(HttpServerInternals.wrap(body));
    }

    private static Future<Void> stream(HttpServerRequest request, ApiResponse.StreamedBody stream) {
        HttpServerResponse response = request.response();
        if (request.method().equals(HttpMethod.HEAD) || response.closed()) {
            stream.close();
            return response.end();
        }
        Promise<Void> finished = Promise.promise();
        response.setChunked(true);
        response.endHandler(ended -> finished.tryComplete());
        response.closeHandler(gone -> {
            stream.close();
            finished.tryComplete();
        });
        ClientConnection connection = ClientConnection.of(request.connection());
        // A load balancer can then choose again.
        connection.closeAfterResponse();
        stream.start(response, connection::abort);
        return finished.future();
    }

    /** Discards the rest of the body for a while. Closing now could reset the connection and lose the response. */
    private void linger(HttpServerRequest request) {
        request.handler(discarded -> {});
        long timer = vertx.setTimer(
                timeouts.lingerMillis(), finished -> request.connection().close());
        request.exceptionHandler(broken -> vertx.cancelTimer(timer));
        request.endHandler(ended -> vertx.cancelTimer(timer));
    }

    /** How to handle a request body that has not been read. */
    private enum UnreadBody {
        NONE,
        DISCARD,
        CLOSE;

        static UnreadBody of(HttpServerRequest request) {
            if (request.decoderResult().isFailure()) {
                return CLOSE;
            }
            BodyFraming framing = BodyFraming.of(request.version(), request.headers());
            if (framing.isEmpty() || request.isEnded()) {
                return NONE;
            }
            // A client that waits for "100 Continue" may or may not send its body after an error. The start of its next
            // request would be ambiguous.
            boolean readable =
                    !framing.expectsContinue() && framing.length() >= 0 && framing.length() <= MAX_DISCARDED_BYTES;
            return readable ? DISCARD : CLOSE;
        }

        boolean closes() {
            return this == CLOSE;
        }

        boolean exists() {
            return this != NONE;
        }
    }
}
