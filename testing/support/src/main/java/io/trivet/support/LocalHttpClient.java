package io.trivet.support;

import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.LocalPorts;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * A pooled HTTP client for servers on this machine. It distinguishes a request that was never sent from one that may
 * have arrived. The consistency checks depend on that difference.
 */
public final class LocalHttpClient {
    /** A server that was given the same timeout may respond at the last moment. */
    private static final Duration GRACE_PERIOD = Duration.ofMillis(200);

    /** Below the idle timeout of nodes, so that no request meets a connection that a node is closing. */
    private static final int KEEP_ALIVE_SECONDS = 25;

    private final Vertx vertx;
    private final HttpClient client;
    private final Duration timeout;
    private final HttpAccess access;

    public record Request(HttpMethod method, String path, Map<String, String> headers, Buffer body) {}

    /** A complete response, with its {@code ETag} and {@code Trivet-Version} headers. */
    public record Response(int status, Optional<String> etag, Optional<String> version, Buffer body) {
        public boolean isOk() {
            return status / 100 == 2;
        }

        public JsonObject json() {
            return new JsonObject(body);
        }

        public String text() {
            return body.toString();
        }
    }

    /** The client could not connect, so the request had no effect. */
    public static final class NotSentException extends Exception {
        private static final long serialVersionUID = 1;

        NotSentException(Throwable cause) {
            super(cause);
        }
    }

    /** @param timeout limits both the wait for a connection and the wait for a response */
    public LocalHttpClient(Vertx vertx, Duration timeout, int maxConnectionsPerServer) {
        this(vertx, timeout, maxConnectionsPerServer, HttpAccess.PLAIN);
    }

    public LocalHttpClient(Vertx vertx, Duration timeout, int maxConnectionsPerServer, HttpAccess access) {
        this.access = access;
        this.vertx = vertx;
        this.timeout = timeout;
        this.client = vertx.httpClientBuilder()
                .with(access.clientOptions()
                        .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
                        .setConnectTimeout(Math.toIntExact(timeout.toMillis())))
                .with(new PoolOptions().setHttp1MaxSize(maxConnectionsPerServer))
                // Do not log broken connections: their requests fail with the same error.
                .withConnectHandler(connection -> connection.exceptionHandler(ignored -> {}))
                .build();
    }

    public Duration timeout() {
        return timeout;
    }

    public Future<Response> get(int port, String path) {
        return send(port, new Request(HttpMethod.GET, path, Map.of(), Buffer.buffer()));
    }

    public Future<Response> post(int port, String path, Buffer body) {
        return send(port, new Request(HttpMethod.POST, path, Map.of(), body));
    }

    public Future<Response> put(int port, String path, Buffer body) {
        return send(port, new Request(HttpMethod.PUT, path, Map.of(), body));
    }

    /** Fails unless the status is 2xx. */
    public Future<JsonObject> getJson(int port, String path) {
        return get(port, path)
                .compose(response -> response.isOk()
                        ? Future.succeededFuture(response.json())
                        : Future.failedFuture(
                                "GET " + path + " on port " + port + " returned status " + response.status()));
    }

    public Future<Boolean> isOk(int port, String path) {
        return get(port, path).map(Response::isOk).otherwise(false);
    }

    public Future<Response> send(int port, Request request) {
        RequestOptions options = new RequestOptions()
                .setMethod(request.method())
                .setHost(LocalPorts.HOST)
                .setPort(port)
                .setURI(request.path())
                .setIdleTimeout(timeout.plus(GRACE_PERIOD).toMillis());
        request.headers().forEach(options::putHeader);
        Promise<Response> response = Promise.promise();
        // Send from the event loop. On another thread, the body could arrive before its handler is set.
        vertx.runOnContext(ignored -> request(options)
                .compose(opened -> request.body().length() == 0 ? opened.send() : opened.send(request.body()))
                .compose(LocalHttpClient::read)
                .onComplete(response));
        return response.future();
    }

    /** Sends a request with the caller's own response timeout, and leaves the response body unread. */
    public Future<HttpClientResponse> send(RequestOptions options, Buffer body) {
        return request(options).compose(request -> request.send(body));
    }

    /** Opens a request, or fails with {@link NotSentException}. */
    public Future<HttpClientRequest> request(RequestOptions options) {
        access.authorization().ifPresent(header -> options.putHeader("Authorization", header));
        return client.request(options).recover(failure -> Future.failedFuture(new NotSentException(failure)));
    }

    private static Future<Response> read(HttpClientResponse response) {
        return response.body()
                .map(body -> new Response(
                        response.statusCode(),
                        Optional.ofNullable(response.getHeader("ETag")),
                        Optional.ofNullable(response.getHeader("Trivet-Version")),
                        body));
    }
}
