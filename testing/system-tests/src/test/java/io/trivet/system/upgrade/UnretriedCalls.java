package io.trivet.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.fixture.Waits;
import io.trivet.local.tools.HttpAccess;
import io.trivet.support.LocalHttpClient;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.load.UnretriedLoad;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.Map;

/** Sends each request once, and waits for its response. A request is a line such as {@code GET /v1/kv/plum}. */
public final class UnretriedCalls {
    private static final int CONNECTIONS_PER_NODE = 4;

    private final LocalHttpClient http;

    public UnretriedCalls(Vertx vertx, HttpAccess access) {
        http = new LocalHttpClient(vertx, UnretriedLoad.TIMEOUT, CONNECTIONS_PER_NODE, access);
    }

    /** The rest of the line is the body. Its single quotes become double quotes. */
    public LocalHttpClient.Response send(NodeUnderTest node, String line) {
        String[] words = line.split(" ", 3);
        Buffer body = Buffer.buffer(words.length > 2 ? words[2].replace('\'', '"') : "");
        LocalHttpClient.Request request =
                new LocalHttpClient.Request(HttpMethod.valueOf(words[0]), words[1], Map.of(), body);
        return Waits.await(node + ": " + line, UnretriedLoad.TIMEOUT, http.send(node.port(), request));
    }

    public LocalHttpClient.Response expect(int status, NodeUnderTest node, String line) {
        LocalHttpClient.Response response = send(node, line);
        assertEquals(status, response.status(), () -> node + ": " + line + ": " + response.text());
        return response;
    }
}
