package io.trivet.client;

import static io.trivet.client.ScriptedNode.SILENCE;
import static io.trivet.client.ScriptedNode.problem;
import static io.trivet.client.ScriptedNode.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.LockOptions;
import io.trivet.api.NotDoneException;
import io.trivet.api.WriteOptions;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests locks against a node whose answer depends on the kind of request. */
@Timeout(60)
class ScriptedLockIT extends ScriptedClientFixture {
    private static final LockOptions SHORT = new LockOptions().setLease(Duration.ofSeconds(3));

    private final AtomicInteger renewals = new AtomicInteger();
    private volatile Handler<HttpServerRequest> onAcquire = request -> grant(request, 1);
    private volatile Handler<HttpServerRequest> onRenewal = request -> grant(request, 1);

    private void answer(HttpServerRequest request) {
        String line = request.method() + " " + request.path();
        if (line.equals("PUT /v1/locks/a") || request.params().contains("touch")) {
            renewals.incrementAndGet();
            onRenewal.handle(request);
        } else if (line.equals("POST /v1/locks/a")) {
            onAcquire.handle(request);
        } else if (line.equals("DELETE /v1/locks/a")) {
            grant(request, 1);
        } else {
            (line.equals("POST /v1/rebalance") ? status(202, "{}") : SILENCE).handle(request);
        }
    }

    private static void grant(HttpServerRequest request, long fencingNumber) {
        request.response()
                .putHeader("ETag", "e1")
                .putHeader("Trivet-Replica", "w1")
                .putHeader("Trivet-Version", "1")
                .putHeader("Trivet-Fencing-Number", "1")
                .end(JsonObject.of("fencing_number", fencingNumber, "permit", 0).encode());
    }

    @Test
    void renewalsAndAdminCommandsGetPastTheClientsOwnLoad() {
        options.setMaxConnections(1).setMaxPendingCalls(1).setMaxPendingBytes(20);
        TrivetClient client = clientOf(node(this::answer));
        Lease lease = client.lock("a", SHORT).tryAcquire().await().orElseThrow();
        client.put("unanswered", "1");
        assertEquals(
                "client-overloaded",
                assertThrows(NotDoneException.class, client.get("b")::await).type());

        awaitThat(() -> renewals.get() > 0 || !lease.isHeld());
        assertTrue(lease.isHeld());
        client.touch("own-lease", Duration.ofMinutes(1), new WriteOptions().setIfMatch("e1"))
                .await();
        client.admin().rebalance().await();
    }

    @Test
    void aShortLeaseRetriesItsRenewalMoreOften() {
        onRenewal = problem(503, "unavailable");
        Lease lease = clientOf(node(this::answer))
                .lock("a", SHORT)
                .tryAcquire()
                .await()
                .orElseThrow();
        // With the pauses of other calls, the ninth attempt would come after the loss.
        awaitThat(() -> renewals.get() >= 9 || !lease.isHeld());
        assertTrue(lease.isHeld());
    }

    @Test
    void aForbiddenKeyDoesNotStopTheRenewalsOfOtherOwnedKeys() {
        ScriptedNode node = node(onAcquire, onAcquire, problem(403, "key-not-allowed"));
        TrivetClient client = clientOf(node);
        client.putOwned("forbidden", "1", Duration.ofSeconds(6));
        client.putOwned("allowed", "1", Duration.ofSeconds(6));

        awaitThat(() -> node.bodies.stream()
                .map(Object::toString)
                .anyMatch(body -> body.contains("touch") && !body.contains("forbidden")));
    }

    @Test
    void aWaitThatEndsEarlyContinuesWithItsLeaseId() {
        onAcquire = first -> {
            onAcquire = second -> grant(second, 1);
            problem(409, "lock-timeout").handle(first);
        };
        ScriptedNode node = node(this::answer);
        Lease lease = clientOf(node).lock("a").acquire(Duration.ofSeconds(20)).await();

        assertEquals(2, node.calls.size());
        assertEquals(List.of(lease.id().toString()), node.distinct("Idempotency-Key"));
    }

    @Test
    void aLateGrantIsReleased() {
        onAcquire = request -> vertx.setTimer(1_000, late -> grant(request, 1));
        ScriptedNode node = node(this::answer);
        TrivetLock lock = clientOf(node).lock("a", new LockOptions().setLease(Duration.ofSeconds(1)));

        assertEquals(
                "lease-expired",
                assertThrows(NotDoneException.class, lock.tryAcquire()::await).type());
        awaitThat(() -> node.calls.stream().anyMatch(call -> call.method().equals(HttpMethod.DELETE)));
    }

    @Test
    void aFailingTokenSupplierIsAskedWithPauses() {
        AtomicInteger asked = new AtomicInteger();
        options.setTokenSupplier(() ->
                asked.incrementAndGet() < 4 ? Future.failedFuture("No token yet.") : Future.succeededFuture("token"));
        TrivetLock lock = clientOf(node(this::answer)).lock("a");
        long start = System.nanoTime();
        lock.request().lease().await();

        // A slow machine can only make this time longer.
        assertTrue(System.nanoTime() - start >= TimeUnit.MILLISECONDS.toNanos(100));
    }
}
