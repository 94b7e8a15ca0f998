package io.trivet.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.support.LocalHttpClient;
import io.trivet.system.cluster.NodeUnderTest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The watchers of {@code OverloadIT}. */
public final class OverloadWatchers {
    public static final int COUNT = 2_000;

    private final LocalHttpClient connections;
    private final Set<Integer> notifiedWatchers = ConcurrentHashMap.newKeySet();
    private final List<HttpConnection> watches = new ArrayList<>();

    public OverloadWatchers(Vertx vertx) {
        connections = new LocalHttpClient(vertx, Duration.ofMillis(OverloadClients.TIMEOUT_MILLIS), COUNT);
    }

    /** A tenth of the watchers never read. */
    public Future<?> watch(List<NodeUnderTest> nodes) {
        return OverloadClients.each(
                COUNT,
                i -> connections
                        .send(
                                OverloadClients.options(
                                                nodes.get(i % nodes.size()),
                                                HttpMethod.GET,
                                                "/v1/watch?prefix=overload/&values=true")
                                        .setIdleTimeout(0),
                                Buffer.buffer())
                        .map(stream -> {
                            assertEquals(200, stream.statusCode(), "a watch");
                            watches.add(stream.request().connection());
                            stream.exceptionHandler(closedByTheTest -> {});
                            return i < COUNT / 10
                                    ? stream.pause()
                                    : stream.handler(events -> {
                                        if (!notifiedWatchers.contains(i)
                                                && events.toString().contains("event: put")) {
                                            notifiedWatchers.add(i);
                                        }
                                    });
                        }));
    }

    public int notifiedWatchers() {
        return notifiedWatchers.size();
    }

    public Future<?> stopWatching() {
        return Future.join(watches.stream().map(HttpConnection::close).toList());
    }
}
