package io.trivet.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.Waits;
import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.LocalPorts;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Writes keys and reads them back, and never retries. So a single failed request or dropped connection fails the load.
 * Each node has one client that keeps its connection, and one that makes a full TLS handshake for each write.
 */
public final class UnretriedLoad {
    static final String KEY_PREFIX = "shop/";
    public static final String VALUE_PREFIX = "confidential-";

    /** Well above the longest timeout of a node, because a shared disk can stall for many seconds. */
    public static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final long KEPT_PAUSE_MILLIS = 10;
    private static final long FRESH_PAUSE_MILLIS = 200;

    private final ClientEventLoop loop;
    private final List<Client> clients = new ArrayList<>();
    private final MeasuredTimes times = new MeasuredTimes();
    private final AtomicInteger connections = new AtomicInteger();
    private volatile HttpAccess access;

    public UnretriedLoad(ClientEventLoop loop, HttpAccess access) {
        this.loop = loop;
        this.access = access;
    }

    public void start(NodeUnderTest node) {
        Client kept = new Client(node, "kept-" + clients.size(), KEPT_PAUSE_MILLIS);
        Client fresh = new Client(node, "fresh-" + clients.size(), FRESH_PAUSE_MILLIS);
        clients.addAll(List.of(kept, fresh));
        loop.submit(() -> withConnection(node, connection -> kept.repeat(() -> kept.writeAndRead(connection))))
                .onFailure(kept.end::tryFail);
        loop.submit(() -> fresh.repeat(() -> withConnection(node, fresh::writeAndRead)))
                .onFailure(fresh.end::tryFail);
    }

    /** Avoids a pool, which would silently replace a dropped connection. A new HTTP client cannot resume a session. */
    private Future<?> withConnection(NodeUnderTest node, Function<HttpClientConnection, Future<?>> use) {
        connections.incrementAndGet();
        HttpClientAgent http = loop.vertx().createHttpClient(access.clientOptions());
        return http.connect(new HttpConnectOptions().setHost(LocalPorts.HOST).setPort(node.port()))
                .compose(connection -> use.apply(connection).mapEmpty())
                .eventually(http::close);
    }

    /** Waits for the requests that are in flight at this node. */
    public void stop(NodeUnderTest node) {
        clients.stream().filter(client -> client.node.equals(node)).forEach(client -> {
            client.running = false;
            client.awaitEnd();
        });
    }

    /** Returns when no request uses the previous token any more. */
    public void switchTo(HttpAccess newAccess) {
        access = newAccess;
        awaitServed();
    }

    /** Waits until every client has completed requests that started after this call. */
    public void awaitServed() {
        Map<String, Integer> before = writesByKey();
        TimedWait.until("waiting for the clients", TIMEOUT, () -> {
            clients.stream().filter(client -> client.end.future().failed()).forEach(Client::awaitEnd);
            return clients.stream()
                    .filter(client -> client.running && client.writes.get() < before.get(client.key) + 2)
                    .map(client -> client + " is not served.")
                    .findFirst();
        });
    }

    /** Waits until the observer counts all writes that were made before this call. */
    public void awaitReportedBy(String observer, Supplier<Map<String, Integer>> counts) {
        Map<String, Integer> expected = writesByKey();
        TimedWait.until("waiting for " + observer, TIMEOUT, () -> {
            Map<String, Integer> reported = counts.get();
            return expected.keySet().stream()
                    .filter(key -> reported.getOrDefault(key, 0) < expected.get(key))
                    .map(key -> "Write " + expected.get(key) + " of " + key + " is missing.")
                    .findFirst();
        });
    }

    public Map<String, Integer> writesByKey() {
        return clients.stream().collect(Collectors.toMap(client -> client.key, client -> client.writes.get()));
    }

    @Override
    public String toString() {
        return times + " over " + connections + " connections";
    }

    /** The only writer of one key. */
    private final class Client {
        private final NodeUnderTest node;
        private final String key;
        private final long pauseMillis;
        private final Promise<Void> end = Promise.promise();
        private final AtomicInteger writes = new AtomicInteger();
        private volatile boolean running = true;

        Client(NodeUnderTest node, String name, long pauseMillis) {
            this.node = node;
            this.key = KEY_PREFIX + name;
            this.pauseMillis = pauseMillis;
        }

        Future<Void> repeat(Supplier<Future<?>> step) {
            if (running) {
                loop.vertx()
                        .timer(pauseMillis)
                        .compose(later -> step.get().mapEmpty())
                        .onSuccess(done -> repeat(step))
                        .onFailure(end::tryFail);
            } else {
                end.complete();
            }
            return end.future();
        }

        Future<?> writeAndRead(HttpClientConnection connection) {
            String value = VALUE_PREFIX + (writes.get() + 1);
            return send(connection, HttpMethod.PUT, value)
                    .compose(written -> send(connection, HttpMethod.GET, ""))
                    .map(read -> {
                        assertEquals(value, read, this::toString);
                        return writes.incrementAndGet();
                    });
        }

        private Future<String> send(HttpClientConnection connection, HttpMethod method, String body) {
            long startNanos = System.nanoTime();
            RequestOptions options = new RequestOptions().setMethod(method).setURI("/v1/kv/" + key);
            access.authorization().ifPresent(token -> options.putHeader("Authorization", token));
            return connection
                    .request(options)
                    .compose(request -> request.send(body))
                    .compose(response ->
                            response.body().map(content -> check(response, content.toString(), startNanos)));
        }

        private String check(HttpClientResponse response, String content, long startNanos) {
            times.add(
                    response.statusCode(),
                    Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
            assertTrue(response.statusCode() / 100 == 2, () -> this + " failed: " + content);
            assertEquals(Integer.toString(writes.get() + 1), response.getHeader("Trivet-Version"), this::toString);
            return content;
        }

        void awaitEnd() {
            Waits.await(toString(), TIMEOUT, end.future());
        }

        @Override
        public String toString() {
            return "The client of " + key + " at " + node;
        }
    }
}
