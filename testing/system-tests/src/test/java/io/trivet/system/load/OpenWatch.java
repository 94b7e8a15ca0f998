package io.trivet.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.fixture.Waits;
import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.LocalPorts;
import io.trivet.support.LocalHttpClient;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.parsetools.RecordParser;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Follows the keys of {@link UnretriedLoad} on a single connection, and never connects again. */
public final class OpenWatch {
    private static final String DATA = "data: ";

    private final Map<String, Integer> versions = new ConcurrentHashMap<>();
    private final AtomicInteger changes = new AtomicInteger();
    /** Vert.x closes a client that nothing refers to. */
    private final LocalHttpClient http;

    public OpenWatch(ClientEventLoop loop, NodeUnderTest node, HttpAccess access) {
        http = new LocalHttpClient(loop.vertx(), UnretriedLoad.TIMEOUT, 1, access);
        RequestOptions options = new RequestOptions()
                .setHost(LocalPorts.HOST)
                .setPort(node.port())
                .setURI("/v1/watch?prefix=" + UnretriedLoad.KEY_PREFIX);
        Future<Integer> status = loop.submit(() -> http.send(options, Buffer.buffer())
                .map(stream -> stream.handler(RecordParser.newDelimited("\n", line -> read(line.toString())))
                        .exceptionHandler(noticedByMissingVersions -> {})
                        .statusCode()));
        assertEquals(200, Waits.await("opening a watch", UnretriedLoad.TIMEOUT, status));
    }

    private void read(String line) {
        if (line.startsWith(DATA) && line.contains("\"key\"")) {
            JsonObject entry = new JsonObject(line.substring(DATA.length()));
            versions.put(entry.getString("key"), entry.getInteger("version"));
            changes.incrementAndGet();
        }
    }

    public Map<String, Integer> versions() {
        return Map.copyOf(versions);
    }

    public int changes() {
        return changes.get();
    }
}
