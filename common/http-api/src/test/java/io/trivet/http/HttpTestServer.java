package io.trivet.http;

import static io.trivet.fixture.Waits.await;

import io.netty.channel.ChannelOption;
import io.trivet.auth.Authenticator;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.backup.BackupTransport;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.core.transaction.TransactionDriver;
import io.trivet.core.watch.WatchHub;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.FairShares;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.ReadinessMonitor;
import io.trivet.http.backend.WatchService;
import io.trivet.http.backend.WatchSettings;
import io.trivet.http.connection.HttpServerInternals;
import io.trivet.http.secure.Https;
import io.trivet.http.server.HttpAuditor;
import io.trivet.memory.MemoryBudget;
import io.trivet.scheduler.NodeClock;
import io.trivet.scheduler.VertxScheduler;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;

/** Runs a real HTTP server and a real gateway against in-memory workers. */
final class HttpTestServer implements AutoCloseable {
    final InMemoryWorkers workers = new InMemoryWorkers(FakeAdminCluster.MAP);
    final FakeAdminCluster cluster = new FakeAdminCluster();
    final InMemoryWatchFeedClient leaders = new InMemoryWatchFeedClient();
    final FakeBackend backend = new FakeBackend(workers);
    final Vertx vertx = Vertx.vertx();
    final MemoryBudget memory;
    final HttpServer http;
    volatile FairShares shares;

    /** The gateway's wall clock is this far ahead of the workers' clock. */
    volatile long gatewayAheadMillis;

    final NodeClock clock = new NodeClock(() -> workers.wallClock() + gatewayAheadMillis, workers::wallClock);

    /** The size of the kernel's buffer for each new connection. */
    volatile OptionalInt sendBufferBytes = OptionalInt.empty();

    /** By default, the leaders have no keys. */
    volatile BackupTransport backups =
            (request, timeout) -> Future.succeededFuture(BackupResponse.of(BackupResponse.Status.DONE));

    private final int port;
    private final Promise<Context> context = Promise.promise();
    private final WatchSettings watch;
    private final Authenticator authenticator;
    private final Optional<HttpAuditor> auditor;
    private final Optional<Https> https;
    private HttpApi api;
    private WatchHub hub;
    private RawHttpClient client;

    HttpTestServer() {
        this(TestSettings.API);
    }

    HttpTestServer(HttpApiSettings settings) {
        this(settings, TestSettings.WATCH);
    }

    HttpTestServer(HttpApiSettings settings, WatchSettings watch) {
        this(settings, watch, new Authenticator(Optional.empty(), Optional.empty(), Optional.empty(), () -> 0));
    }

    HttpTestServer(HttpApiSettings settings, WatchSettings watch, Authenticator authenticator) {
        this(settings, watch, authenticator, Optional.empty());
    }

    HttpTestServer(HttpApiSettings settings, WatchSettings watch, Authenticator authenticator, Optional<Https> https) {
        this(settings, watch, authenticator, https, Optional.empty());
    }

    HttpTestServer(
            HttpApiSettings settings,
            WatchSettings watch,
            Authenticator authenticator,
            Optional<Https> https,
            Optional<HttpAuditor> auditor) {
        this(settings, watch, authenticator, https, auditor, LimitRegistry.unread());
    }

    HttpTestServer(
            HttpApiSettings settings,
            WatchSettings watch,
            Authenticator authenticator,
            Optional<Https> https,
            Optional<HttpAuditor> auditor,
            LimitRegistry limits) {
        this.memory = new MemoryBudget(limits, 48 << 20);
        this.authenticator = authenticator;
        this.auditor = auditor;
        this.https = https;
        this.watch = watch;
        Promise<HttpServer> listening = Promise.promise();
        vertx.getOrCreateContext()
                .runOnContext(turn -> Future.future(done -> listen(settings).onComplete(done))
                        .map(HttpServer.class::cast)
                        .onComplete(listening));
        this.http = await(listening.future());
        this.port = http.actualPort();
        this.client = connect();
    }

    private Future<HttpServer> listen(HttpApiSettings settings) {
        Gateway gateway = new Gateway(
                7,
                GatewaySettings.DEFAULTS,
                VertxScheduler.forCurrentEventLoop(vertx),
                new Random(1)::nextLong,
                workers);
        gateway.updateMap(FakeAdminCluster.MAP);
        clock.onCompared(0, false);
        Backend all = new Backend(
                gateway::submit,
                transaction -> TransactionDriver.run(gateway, transaction),
                backend,
                backend,
                cluster,
                cluster,
                (request, timeout) -> backups.send(request, timeout),
                request -> Future.failedFuture("no leader"),
                backend,
                clock);
        hub = new WatchHub(leaders, VertxScheduler.forCurrentEventLoop(vertx), watch.heartbeatMillis());
        ReadinessMonitor readiness = ReadinessMonitor.start(VertxScheduler.forCurrentEventLoop(vertx), backend, hub);
        workers.onChange = leaders::changed;
        context.complete(vertx.getOrCreateContext());
        HttpResources shared = new HttpResources(settings, watch.maxWatchers(), authenticator, auditor, memory, 1);
        shared.start(vertx, cluster, backend);
        shares = shared.shares();
        api = new HttpApi(
                vertx,
                VertxScheduler.forCurrentEventLoop(vertx, clock),
                all,
                new WatchService(hub, shares.watchers(), readiness, watch.backlogBytes()),
                shared);
        return api.createServer(https)
                .connectionHandler(connection -> {
                    sendBufferBytes.ifPresent(bytes ->
                            HttpServerInternals.channel(connection).config().setOption(ChannelOption.SO_SNDBUF, bytes));
                    api.accept(connection, https);
                })
                .listen(0, "127.0.0.1");
    }

    HttpApi api() {
        return api;
    }

    long metric(String name) {
        return backend.metrics.get(name).getAsLong();
    }

    long used(LimitName name) {
        return memory.limits().named(name).mapToLong(Limit::used).sum();
    }

    /** Counts the requests that run in any of the queues. */
    long running() {
        return used(LimitName.HTTP_REQUESTS)
                + used(LimitName.HTTP_BULK_REQUESTS)
                + used(LimitName.HTTP_TRANSFERS)
                + used(LimitName.HTTP_SNAPSHOTS);
    }

    long refusals(LimitName name) {
        return memory.limits().refusals(name);
    }

    WatchHub hub() {
        return hub;
    }

    /** Runs the task on the server's event loop and waits for it. */
    void run(Runnable task) {
        Promise<Void> done = Promise.promise();
        await(context.future()).runOnContext(turn -> {
            task.run();
            done.complete();
        });
        await(done.future());
    }

    EventStreamClient watch(String target, String... headers) {
        return new EventStreamClient(port, target, headers);
    }

    RawHttpClient connect() {
        return https.map(tls -> new RawHttpClient(
                        port, tls.certificates().current().sslContext().getSocketFactory()))
                .orElseGet(() -> new RawHttpClient(port));
    }

    int port() {
        return port;
    }

    /** Clears the state that an earlier test left. */
    void reset() {
        workers.states.clear();
        workers.behavior = InMemoryWorkers.Behavior.HEALTHY;
        workers.silentAbout = Optional.empty();
        workers.gate = operation -> Future.succeededFuture();
        workers.clockAhead.set(0);
        gatewayAheadMillis = 0;
        backend.answered.clear();
        reconnect();
    }

    /** Replaces the connection that {@link #call} uses. */
    void reconnect() {
        disconnect();
        client = connect();
    }

    void disconnect() {
        client.close();
    }

    RawHttpResponse get(String target, String... headers) {
        return call("GET", target, "", headers);
    }

    RawHttpResponse put(String target, String body, String... headers) {
        return call("PUT", target, body, headers);
    }

    RawHttpResponse post(String target, String... headers) {
        return call("POST", target, "", headers);
    }

    RawHttpResponse delete(String target, String... headers) {
        return call("DELETE", target, "", headers);
    }

    RawHttpResponse head(String target, String... headers) {
        return client.send(request("HEAD", target, new byte[0], headers)).readHead();
    }

    RawHttpResponse call(String method, String target, String body, String... headers) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        RawHttpResponse response =
                client.send(request(method, target, bytes, headers)).read();
        if (response.header("connection").filter("close"::equals).isPresent()) {
            reconnect();
        }
        return response;
    }

    static byte[] request(String method, String target, byte[] body, String... headers) {
        StringBuilder head = new StringBuilder(method + " " + target + " HTTP/1.1\r\n");
        if (String.join("\n", headers).toLowerCase(Locale.ROOT).indexOf("host:") < 0) {
            head.append("Host: localhost\r\n");
        }
        for (String header : headers) {
            head.append(header).append("\r\n");
        }
        if (body.length > 0 || method.equals("PUT") || method.equals("POST")) {
            head.append("Content-Length: ").append(body.length).append("\r\n");
        }
        byte[] bytes = head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
        byte[] request = Arrays.copyOf(bytes, bytes.length + body.length);
        System.arraycopy(body, 0, request, bytes.length, body.length);
        return request;
    }

    /** By default, w4 is down, so the cluster refuses new history rules. */
    HttpTestServer withAllWorkersUp() {
        cluster.down = Set.of();
        return this;
    }

    @Override
    public void close() {
        client.close();
        await(vertx.close());
    }
}
