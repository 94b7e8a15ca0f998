package io.trivet.client.impl.call;

import io.trivet.client.TrivetClientOptions;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** Moves calls to the client's event loop, gives them one shared timer, and ends them when the client closes. */
public final class CallDispatcher {
    static final long TICK_MILLIS = 15;
    private static final long MAINTENANCE_MILLIS = 500;

    private final TrivetClientOptions options;
    private final VertxContext owner;
    private final VertxContext context;
    private final NodeConnector connector;
    private final NodeDirectory nodes;
    private final CallLimiter limiter;
    private final CallMetrics<?> metrics;
    private final Future<String> fixedAuthorization;
    private final TokenFile tokenFile;
    private final ResponseTimes times = new ResponseTimes();
    private final IdempotencyKeys keys = new IdempotencyKeys();
    private final Set<RetryingCall<?>> calls = new LinkedHashSet<>();
    private final Set<Runnable> closeListeners = ConcurrentHashMap.newKeySet();
    private final Closeable closeHook = done -> close().onComplete(done);
    private final AtomicBoolean closed = new AtomicBoolean();
    private final Promise<Void> shutdown = Promise.promise();
    private final long maintenanceTimer;
    private boolean ticking;
    private long started;

    public CallDispatcher(Vertx vertx, TrivetClientOptions options) {
        List<NodeAddress> addresses = OptionsCheck.check(options);
        this.options = options;
        tokenFile = options.getTokenFile() == null ? null : new TokenFile(options.getTokenFile());
        owner = VertxContext.ofCaller(vertx).original();
        context = owner.orNewEventLoop();
        connector = new NodeConnector(vertx, options, addresses.get(0).https());
        nodes = new NodeDirectory(this, addresses);
        limiter = new CallLimiter(options);
        metrics = CallMetrics.create(owner.metrics(), addresses.get(0), options.getMetricsName());
        fixedAuthorization = Future.succeededFuture(options.getToken() == null ? null : bearer(options.getToken()));
        maintenanceTimer = context.setPeriodic(MAINTENANCE_MILLIS, id -> {
            nodes.maintain();
            if (tokenFile != null) {
                tokenFile.refresh(vertx);
            }
        });
        owner.addCloseHook(closeHook);
    }

    /** Returns the event loop that owns the client's state. */
    public VertxContext context() {
        return context;
    }

    public TrivetClientOptions options() {
        return options;
    }

    NodeConnector connector() {
        return connector;
    }

    public NodeDirectory nodes() {
        return nodes;
    }

    ResponseTimes times() {
        return times;
    }

    public IdempotencyKeys keys() {
        return keys;
    }

    public boolean isClosed() {
        return closed.get();
    }

    /** Returns a promise whose handlers run on the caller's context. */
    public <T> Promise<T> callerPromise() {
        return context.callerPromise();
    }

    /** Moves a result to the caller's context, unless the client is closed and Vert.x may be closed too. */
    public <T> Future<T> forCaller(Future<T> result) {
        if (isClosed()) {
            return result;
        }
        Promise<T> moved = callerPromise();
        result.onComplete(moved);
        return moved.future();
    }

    /** Returns the deadline of a call that starts now. A null timeout means the client's timeout. */
    public long deadline(Duration timeout) {
        return ResponseTimes.now() + OptionsCheck.timeoutMillis(timeout == null ? options.getTimeout() : timeout);
    }

    /** Runs a request for a caller on any thread. */
    public <T> Future<T> call(String name, NodeRequest<T> request, Duration timeout) {
        long deadline = deadline(timeout) + request.waitMillis;
        new CallerTrace().addTo(request);
        return admit(
                name,
                request.bytes(),
                request.urgent,
                () -> run(request, 0, deadline),
                problem -> Future.failedFuture(request.certainty.toFailure(problem)));
    }

    /** Starts work on the event loop if the limits allow it. Any thread may call this method. */
    public <T> Future<T> admit(
            String name, long bytes, boolean urgent, Supplier<Future<T>> work, Function<Problem, Future<T>> refuse) {
        if (isClosed()) {
            // Vert.x may be closed too, and could then no longer run a handler on a plain thread's context.
            return refuse.apply(Problem.closed());
        }
        Promise<T> result = callerPromise();
        if (!limiter.tryAcquire(bytes, urgent)) {
            // Failing later keeps a caller that retries at once from overflowing its stack.
            context.runOnContext(later ->
                    metrics.measure(name, () -> refuse.apply(limiter.refusal())).onComplete(result));
            return result.future();
        }
        context.emit(now -> {
            metrics.measure(name, work).onComplete(outcome -> {
                limiter.release(bytes);
                result.handle(outcome);
            });
            // A program that makes only one call gains nothing from the routing table.
            if (++started == 2) {
                nodes.refreshIfDue();
            }
        });
        return result.future();
    }

    /** Runs a request outside the limits on pending calls. Call this method only on the event loop. */
    public <T> Future<T> run(NodeRequest<T> request, long delayMillis, long deadline) {
        RetryingCall<T> call = new RetryingCall<>(this, request, deadline);
        if (isClosed()) {
            call.fail(Problem.closed());
            return call.result();
        }
        calls.add(call);
        call.result().onComplete(outcome -> calls.remove(call));
        if (!ticking) {
            ticking = true;
            context.setPeriodic(TICK_MILLIS, this::tick);
        }
        if (request.abortedBy != null) {
            request.abortedBy.onSuccess(reason -> context.emit(now -> call.fail(reason)));
        }
        call.start(delayMillis);
        return call.result();
    }

    private void tick(long timer) {
        if (calls.isEmpty()) {
            ticking = false;
            context.cancelTimer(timer);
        }
        long now = ResponseTimes.now();
        for (RetryingCall<?> call : List.copyOf(calls)) {
            call.onTick(now);
        }
    }

    /** Returns the value of the header {@code Authorization}, which is null without a token. */
    Future<String> authorization() {
        if (options.getTokenSupplier() == null) {
            return tokenFile == null ? fixedAuthorization : Future.succeededFuture(bearer(tokenFile.token()));
        }
        return context.succeededFuture()
                .compose(now -> options.getTokenSupplier().get().map(CallDispatcher::bearer));
    }

    private static String bearer(String token) {
        return "Bearer " + OptionsCheck.headerValue("token", token);
    }

    /** Sends a GET on a connection of its own, which the caller must close. The response is paused. */
    public Future<HttpClientResponse> openStream(RemoteNode node, String uri) {
        Promise<HttpClientResponse> head = context.promise();
        Future<HttpClientResponse> limited =
                head.future().timeout(options.getTimeout().toMillis(), TimeUnit.MILLISECONDS);
        authorization()
                .compose(header -> connector
                        .connect(node.address())
                        .onFailure(cause -> node.onConnectionFailure())
                        .compose(connection -> {
                            limited.onFailure(cause -> connection.close());
                            connection.exceptionHandler(cause -> connection.close());
                            RequestOptions request = new RequestOptions().setURI(uri);
                            return connection
                                    .request(
                                            header == null
                                                    ? request
                                                    : request.putHeader(HttpHeaders.AUTHORIZATION, header))
                                    .compose(open -> open.send().map(HttpClientResponse::pause));
                        }))
                .onComplete(head);
        return limited;
    }

    /** Runs the listener when the client closes, or now if it is closed. The result removes the listener. */
    public Runnable onClose(Runnable listener) {
        closeListeners.add(listener);
        if (isClosed() && closeListeners.remove(listener)) {
            listener.run();
        }
        return () -> closeListeners.remove(listener);
    }

    public Future<Void> close() {
        if (shutdown.future().isComplete()) {
            return shutdown.future();
        }
        Promise<Void> done = callerPromise();
        shutdown.future().onComplete(done);
        if (closed.compareAndSet(false, true)) {
            context.emit(now -> shutDown());
        }
        return done.future();
    }

    private void shutDown() {
        owner.removeCloseHook(closeHook);
        context.cancelTimer(maintenanceTimer);
        for (Runnable listener : closeListeners) {
            if (closeListeners.remove(listener)) {
                context.dispatch(listener);
            }
        }
        List.copyOf(calls).forEach(call -> call.fail(Problem.closed()));
        metrics.close();
        connector.close().onComplete(shutdown);
    }
}
