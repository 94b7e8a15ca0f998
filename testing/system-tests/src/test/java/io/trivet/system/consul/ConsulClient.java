package io.trivet.system.consul;

import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.LocalPorts;
import io.trivet.support.LocalHttpClient;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.Objects;

/** Sends requests to the nodes of a local cluster that was started with {@code --consul}. */
public final class ConsulClient {
    private static final int PORT_OFFSET = 500;
    private static final int CONNECTIONS_PER_NODE = 1_024;

    private final ClientEventLoop loop;
    private final LocalHttpClient http;

    /** @param status 0 if no response has arrived */
    public record Reply(int status, long index, String text) {}

    public ConsulClient(ClientEventLoop loop, HttpAccess access, Duration timeout) {
        this.loop = loop;
        this.http = new LocalHttpClient(loop.vertx(), timeout, CONNECTIONS_PER_NODE, access);
    }

    public Future<Reply> get(NodeUnderTest node, String path) {
        return send(HttpMethod.GET, node, path, "");
    }

    public Reply put(NodeUnderTest node, String path, String body) {
        return send(HttpMethod.PUT, node, path, body).await();
    }

    Future<Reply> send(HttpMethod method, NodeUnderTest node, String path, String body) {
        RequestOptions options = new RequestOptions()
                .setMethod(method)
                .setHost(LocalPorts.HOST)
                .setPort(node.port() + PORT_OFFSET)
                .setURI(path)
                .setTimeout(http.timeout().toMillis());
        return loop.submit(() -> http.send(options, Buffer.buffer(body)).compose(ConsulClient::read))
                .otherwise(cause -> new Reply(0, 0, cause.toString()));
    }

    private static Future<Reply> read(HttpClientResponse response) {
        long index = Long.parseLong(Objects.toString(response.getHeader("X-Consul-Index"), "0"));
        return response.body().map(body -> new Reply(response.statusCode(), index, body.toString()));
    }
}
