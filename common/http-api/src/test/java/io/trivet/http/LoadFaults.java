package io.trivet.http;

import io.trivet.auth.AuthenticationException;
import io.trivet.auth.Identity;
import io.trivet.auth.SampleUsers;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.routing.UnavailableException;
import io.trivet.http.InMemoryWorkers.Behavior;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Makes everything behind the HTTP layer slow, or makes it fail. */
final class LoadFaults {
    private static final List<Integer> MAX_DELAYS_MILLIS = List.of(1, 20, 400);
    private static final List<Integer> FAILURE_PERCENTS = List.of(0, 0, 30, 100);

    /** The server's event loop draws from this, so it must not be the source of the load. */
    private final Random calls;

    private volatile int maxDelayMillis = 1;
    private volatile int failurePercent;

    LoadFaults(long seed) {
        this.calls = new Random(seed);
    }

    void injectInto(HttpTestServer server) {
        server.workers.gate = operation -> call();
        server.backend.gate = this::call;
        server.backups = (request, timeout) -> call().map(BackupResponse.of(BackupResponse.Status.DONE));
    }

    /** Stands for the check of a token from an identity provider. */
    Future<Identity> verify(String token) {
        return token.equals("external")
                ? call().map(new Identity(SampleUsers.OPERATOR, "oidc", Optional.empty()))
                : Future.failedFuture(AuthenticationException.unknownToken());
    }

    /** Never answers at once, as no real leader does. The gateway would retry a blocked key until its stack is full. */
    private Future<Void> call() {
        boolean fails = calls.nextInt(100) < failurePercent;
        return Vertx.currentContext()
                .owner()
                .timer(1 + calls.nextInt(maxDelayMillis))
                .compose(elapsed ->
                        fails ? Future.failedFuture(new UnavailableException("Injected.")) : Future.succeededFuture());
    }

    void change(HttpTestServer server, Random random) {
        maxDelayMillis = HttpLoad.oneOf(random, MAX_DELAYS_MILLIS);
        failurePercent = HttpLoad.oneOf(random, FAILURE_PERCENTS);
        Behavior any = Behavior.values()[random.nextInt(Behavior.values().length)];
        server.workers.behavior = random.nextInt(3) == 0 ? any : Behavior.HEALTHY;
        server.backend.smallQueriesGiveUp = random.nextBoolean();
        server.backend.failure =
                random.nextInt(8) == 0 ? Optional.of(new IllegalStateException("injected")) : Optional.empty();
        if (random.nextInt(8) == 0) {
            server.run(server.leaders::forget);
        }
    }

    void end(HttpTestServer server) {
        maxDelayMillis = 1;
        failurePercent = 0;
        server.workers.behavior = Behavior.HEALTHY;
        server.backend.failure = Optional.empty();
    }
}
