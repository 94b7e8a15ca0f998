package io.trivet.system.cluster;

import io.trivet.local.tools.HttpAccess;
import io.trivet.support.LocalHttpClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Sends HTTP requests to nodes over pooled connections. */
public final class TestHttpClient implements AutoCloseable {
    private static final int CONNECTIONS_PER_NODE = 32;
    private static final int CONNECT_MILLIS = 2_000;
    /** Well above the server's default request timeout of 5 s. */
    public static final int RESPONSE_TIMEOUT_MILLIS = 9_000;

    private final LocalHttpClient connections;
    private final int responseTimeoutMillis;
    private volatile boolean closed;

    public TestHttpClient(Vertx vertx) {
        this(vertx, CONNECTIONS_PER_NODE, RESPONSE_TIMEOUT_MILLIS);
    }

    public TestHttpClient(Vertx vertx, int connectionsPerNode, int responseTimeoutMillis) {
        this(vertx, connectionsPerNode, responseTimeoutMillis, HttpAccess.PLAIN);
    }

    public TestHttpClient(Vertx vertx, int connectionsPerNode, int responseTimeoutMillis, HttpAccess access) {
        this.responseTimeoutMillis = responseTimeoutMillis;
        connections = new LocalHttpClient(vertx, Duration.ofMillis(CONNECT_MILLIS), connectionsPerNode, access);
    }

    public record Request(HttpMethod method, String path, Map<String, String> headers, String content) {
        public static Request get(String path) {
            return new Request(HttpMethod.GET, path, Map.of(), "");
        }

        public static Request post(String path) {
            return new Request(HttpMethod.POST, path, Map.of(), "");
        }
    }

    public record Answer(int status, Optional<String> etag, Optional<Long> version, String content) {
        private static Future<Answer> of(HttpClientResponse response) {
            Optional<String> etag = Optional.ofNullable(response.getHeader("ETag"));
            Optional<Long> version =
                    Optional.ofNullable(response.getHeader("Trivet-Version")).map(Long::valueOf);
            return response.body().map(body -> new Answer(response.statusCode(), etag, version, body.toString()));
        }
    }

    /** Tells running operations to stop retrying. */
    @Override
    public void close() {
        closed = true;
    }

    public boolean isClosed() {
        return closed;
    }

    public Future<Answer> send(NodeUnderTest node, Request request) {
        RequestOptions options = new RequestOptions()
                .setMethod(request.method)
                .setHost("127.0.0.1")
                .setPort(node.port())
                .setURI(request.path)
                .setIdleTimeout(responseTimeoutMillis);
        request.headers.forEach(options::putHeader);
        return connections.send(options, Buffer.buffer(request.content)).compose(Answer::of);
    }
}
