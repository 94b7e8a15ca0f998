package io.trivet.console;

import io.netty.handler.ssl.SslHandshakeTimeoutException;
import io.trivet.core.data.OperationId;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the HTTP requests of all probe clients. */
final class ProbeHttpClient {
    private static final Logger LOG = LoggerFactory.getLogger(ProbeHttpClient.class);
    private static final long CLIENT_TIMEOUT_MILLIS = 2_500;
    private static final long SERVER_TIMEOUT_MILLIS = 2_000;
    private static final int MAX_CONNECTIONS = 16;
    private static final String TTL = "ttl=10m";

    private final HttpClient client;
    private final Optional<String> token;
    private boolean warnedOfTls;

    ProbeHttpClient(Vertx vertx, HttpClientOptions options, Optional<String> token) {
        this.client = vertx.httpClientBuilder()
                .with(options.setConnectTimeout((int) CLIENT_TIMEOUT_MILLIS)
                        .setIdleTimeout(10)
                        .setIdleTimeoutUnit(TimeUnit.SECONDS))
                .with(new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS))
                // The requests report the failure. Without a handler, Vert.x would log an error for each killed node.
                .withConnectHandler(connection -> connection.exceptionHandler(broken -> {}))
                .build();
        this.token = token;
    }

    record Reply(boolean isServed, String content) {
        /** A read of a missing key also counts as served. */
        static Reply of(HttpMethod method, int status, String content) {
            boolean served = method == HttpMethod.GET ? status == 200 || status == 404 : status / 100 == 2;
            return new Reply(served, content);
        }
    }

    Future<Reply> read(ProbeNodeOrder.Target target, String key) {
        return call(HttpMethod.GET, target, key + "?timeout=" + SERVER_TIMEOUT_MILLIS + "ms", Optional.empty(), "");
    }

    /** The id becomes the idempotency key, so the write is applied at most once even if it is sent to several nodes. */
    Future<Reply> write(ProbeNodeOrder.Target target, String key, String value, OperationId id) {
        String query = "?" + TTL + "&timeout=" + SERVER_TIMEOUT_MILLIS + "ms";
        return call(HttpMethod.PUT, target, key + query, Optional.of(id), value);
    }

    private Future<Reply> call(
            HttpMethod method,
            ProbeNodeOrder.Target target,
            String keyAndQuery,
            Optional<OperationId> id,
            String content) {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setAbsoluteURI(target.url() + "/v1/kv/" + keyAndQuery)
                .setTimeout(CLIENT_TIMEOUT_MILLIS)
                .setIdleTimeout(CLIENT_TIMEOUT_MILLIS);
        token.ifPresent(text -> options.putHeader("Authorization", "Bearer " + asHeaderValue(text)));
        id.ifPresent(operation -> options.putHeader("Idempotency-Key", operation.toString()));
        if (method == HttpMethod.PUT) {
            options.putHeader("Content-Type", "text/plain");
        }
        // A closed client throws. Calling it inside compose() turns that into a failed future.
        return Future.succeededFuture(options)
                .compose(client::request)
                .compose(request -> request.send(Buffer.buffer(content)))
                .compose(response -> readReply(method, response))
                .onFailure(failure -> warnOnceOfTls(target, failure));
    }

    /** Without this warning, a wrong certificate would look like a node that is down. */
    private void warnOnceOfTls(ProbeNodeOrder.Target target, Throwable failure) {
        Throwable cause = failure.getCause();
        if (!warnedOfTls
                && cause instanceof SSLHandshakeException
                && !(cause instanceof SslHandshakeTimeoutException)) {
            warnedOfTls = true;
            LOG.warn(
                    "the console's clients cannot connect to {}: {}. Check HTTP_CERTS of both nodes.",
                    target.url(),
                    cause.getMessage());
        }
    }

    /** Headers are sent with one byte per character, and the server decodes those bytes as UTF-8. */
    private static String asHeaderValue(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private static Future<Reply> readReply(HttpMethod method, HttpClientResponse response) {
        return response.body().map(body -> Reply.of(method, response.statusCode(), body.toString()));
    }

    Future<Void> close() {
        return client.close();
    }
}
