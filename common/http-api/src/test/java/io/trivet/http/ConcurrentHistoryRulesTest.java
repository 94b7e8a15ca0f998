package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.history.HistoryRules;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** All history rules share one key, but a team must not notice that another changes its rules at the same time. */
class ConcurrentHistoryRulesTest {
    private static final BackupResponse DONE = BackupResponse.of(BackupResponse.Status.DONE);

    private final HttpTestServer server = new HttpTestServer().withAllWorkersUp();
    private final CompletableFuture<Void> reached = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void aChangeThatHasReadOldRulesStartsOver() {
        // The gateway may send the held write again, so all its attempts must wait.
        AtomicReference<OperationId> held = new AtomicReference<>();
        server.workers.gate = operation -> {
            if (operation.action() instanceof Operation.Action.Put) {
                held.compareAndSet(null, operation.id());
            }
            return operation.id().equals(held.get()) ? hold() : Future.succeededFuture();
        };
        keepDuring("a", () -> server.put("/v1/history-rules?prefix=b", "").is(200))
                .is(200);
        assertEquals(List.of("a", "b"), prefixes());
    }

    @Test
    void aChangeFinishesANewerChangeThatIsStuck() {
        CompletableFuture<Void> stuck = new CompletableFuture<>();
        CompletableFuture<BackupResponse> unstuck = new CompletableFuture<>();
        server.backups = (request, timeout) -> {
            if (rulesIn(request).all().size() == 1) {
                return hold().map(DONE);
            }
            return stuck.complete(null) ? onEventLoop(unstuck) : Future.succeededFuture(DONE);
        };
        try (RawHttpClient other = server.connect()) {
            keepDuring("a", () -> sendKeep(other, "b", stuck)).is(200);
            // Only a finished rule allows an undo.
            server.workers.clockAhead.addAndGet(20_000);
            server.get("/v1/undo?prefix=a&to=10s").is(200);
            unstuck.complete(DONE);
            other.read().is(200);
        }
        assertEquals(List.of("a", "b"), prefixes());
    }

    @Test
    void aRuleThatIsStoppedMeanwhileStaysStopped() {
        server.backups = (request, timeout) ->
                rulesIn(request).all().isEmpty() ? Future.succeededFuture(DONE) : hold().map(DONE);
        keepDuring("a", () -> server.delete("/v1/history-rules?prefix=a").is(204))
                .is(200);
        assertEquals(List.of(), prefixes());
    }

    @Test
    void aChangeFailsIfARecoveryLosesIt() {
        server.backups = (request, timeout) -> hold().map(DONE);
        keepDuring("a", server.workers.states::clear).is(504);
    }

    private Future<Void> hold() {
        reached.complete(null);
        return onEventLoop(released);
    }

    private <T> Future<T> onEventLoop(CompletableFuture<T> future) {
        return Future.fromCompletionStage(future, server.vertx.getOrCreateContext());
    }

    /** Runs the other change while the request for the prefix is held. */
    private RawHttpResponse keepDuring(String prefix, Runnable otherChange) {
        try (RawHttpClient client = server.connect()) {
            sendKeep(client, prefix, reached);
            otherChange.run();
            released.complete(null);
            return client.read();
        }
    }

    private static void sendKeep(RawHttpClient client, String prefix, CompletableFuture<Void> arrival) {
        client.send(HttpTestServer.request("PUT", "/v1/history-rules?prefix=" + prefix, new byte[0]));
        arrival.orTimeout(30, TimeUnit.SECONDS).join();
    }

    private static HistoryRules rulesIn(BackupRequest request) {
        return ((BackupRequest.Step.InstallHistoryRules) request.step()).rules();
    }

    private List<String> prefixes() {
        return server.get("/v1/history-rules").is(200).json().getJsonArray("rules").stream()
                .map(rule -> ((JsonObject) rule).getString("prefix"))
                .toList();
    }
}
