package io.trivet.http.server;

import io.trivet.auth.Authenticator;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.server.RequestQueue.Work;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;

/** Calls the endpoints, and holds the objects that each {@link HttpExchange} of one event loop needs. */
public final class HttpDispatcher {
    public static final String RENEWAL_HEADER = "Trivet-Renewal";
    private static final int MAX_RENEWAL_BYTES = 32 << 10;

    final Vertx vertx;
    final HttpApiSettings settings;
    final AccessGuard guard;
    final CallerVerifier callers;
    final Optional<HttpAuditor> auditor;
    final RequestMemory memory;
    final TelemetrySource telemetry;
    final ResponseWriter writer;
    final LongAdder fastRequests = new LongAdder();
    private final RequestQueue queue;
    private final ToLongFunction<ApiRequest> timeoutMillis;

    public HttpDispatcher(
            Vertx vertx,
            HttpApiSettings settings,
            Authenticator authenticator,
            Optional<HttpAuditor> auditor,
            RequestMemory memory,
            RequestQueue queue,
            ToLongFunction<ApiRequest> timeoutMillis,
            Backend backend) {
        this.timeoutMillis = timeoutMillis;
        this.vertx = vertx;
        this.settings = settings;
        this.guard = new AccessGuard(settings.access());
        this.callers = new CallerVerifier(
                vertx,
                authenticator,
                new CredentialsReader(settings.access()),
                settings.access().auth().oidc().signIn());
        this.auditor = auditor;
        this.memory = memory;
        this.queue = queue;
        this.telemetry = backend.telemetry();
        this.writer = new ResponseWriter(vertx, settings.timeouts(), backend.clock()::millis);
    }

    /** Any thread may call this. */
    public long fastRequests() {
        return fastRequests.sum();
    }

    /** Calls the endpoint for a request that has passed all checks. A request for keys waits for its turn first. */
    Future<ApiResponse> serve(Route route, ApiRequest request) {
        Future<ApiResponse> response = route.accessesKeys()
                ? serveInTurn(route, request)
                : route.endpoint().serve(request);
        return response.map(served -> requireKeyCheck(route, request, served));
    }

    private Future<ApiResponse> serveInTurn(Route route, ApiRequest request) {
        // The endpoint rejects such a batch if it has other operations than a few renewals.
        boolean renewsKeys = request.headers().contains(RENEWAL_HEADER)
                && route.path().toString().equals("/v1/batch")
                && request.body().length <= MAX_RENEWAL_BYTES;
        boolean renews = request.isAboutLease() || route.kind() == Route.Kind.RENEWAL;
        Work.Kind kind = renews ? Work.Kind.RENEWAL : Work.Kind.ORDINARY;
        return queue.run(
                request.caller(),
                new Work(renewsKeys ? Work.Kind.RENEWAL_BATCH : kind, 1, 0, request.body().length),
                timeoutMillis.applyAsLong(request),
                turn -> request.caller()
                        .takeTurn(turn)
                        .compose(allowed -> route.endpoint().serve(request.afterQueue(turn.waitedMillis()))));
    }

    /** An endpoint that forgets to check its keys fails for every user, and therefore in its first test. */
    private static ApiResponse requireKeyCheck(Route route, ApiRequest request, ApiResponse response) {
        if (route.needsKeyCheck() && request.caller().checks().isEmpty()) {
            response.stream().ifPresent(ApiResponse.StreamedBody::close);
            throw new IllegalStateException("the endpoint has not checked the caller's permissions");
        }
        return response;
    }
}
