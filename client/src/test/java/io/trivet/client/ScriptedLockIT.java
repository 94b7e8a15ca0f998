package io.trivet.client;

import static io.trivet.client.ScriptedNode.SILENCE;
import static io.trivet.client.ScriptedNode.problem;
import static io.trivet.client.ScriptedNode.status;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests locks against a node whose answer depends on the kind of request. */
@Timeout(60)
class ScriptedLockIT extends ScriptedClientFixture {
    private static final LockOptions SHORT = new LockOptions().setLease(Duration.ofSeconds(3));

    private final AtomicInteger renewals = new AtomicInteger();
    private volatile Handler<HttpServerRequest> onTicketRead = request -> succeed(request, 404);
    private volatile Handler<HttpServerRequest> onClaim = request -> succeed(request, 201);
    private volatile Handler<HttpServerRequest> onRenewal = request -> succeed(request, 200);
    private volatile Handler<HttpServerRequest> onList = SILENCE;

    private void answer(HttpServerRequest request) {
        String line = request.method() + " " + request.path();
        if (request.params().contains("touch")) {
            renewals.incrementAndGet();
            onRenewal.handle(request);
        } else if (line.matches("GET .*tickets")) {
            onTicketRead.handle(request);
        } else if (line.matches("PUT .*holder%2E0")) {
            onClaim.handle(request);
        } else if (line.equals("GET /v1/kv")) {
            onList.handle(request);
        } else if (line.contains("/v1/kv/locks")) {
            succeed(request, 200);
        } else {
            (line.equals("POST /v1/rebalance") ? status(202, "{}") : SILENCE).handle(request);
        }
    }

    private static void succeed(HttpServerRequest request, int status) {
        request.response()
                .setStatusCode(status)
                .putHeader("ETag", "e1")
                .putHeader("Trivet-Replica", "w1")
                .putHeader("Trivet-Version", "1")
                .putHeader("Trivet-Fencing-Number", "1")
                .end();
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
    void aContendedLockIsGrantedWhileListsAndWatchesHang() {
        options.setTimeout(Duration.ofSeconds(5));
        onTicketRead = request -> succeed(request, 200);
        AtomicInteger claims = new AtomicInteger();
        onClaim = request -> {
            if (claims.incrementAndGet() <= 2) {
                problem(412, "precondition-failed").handle(request);
            } else {
                succeed(request, 201);
            }
        };
        LockRequest request = clientOf(node(this::answer)).lock("a").request();
        assertTrue(request.lease().timeout(25, TimeUnit.SECONDS).await().isHeld());
        assertEquals(3, claims.get());
    }

    @Test
    void aWaiterBacksOffWhileListsHang() {
        options.setTimeout(Duration.ofSeconds(3));
        onTicketRead = request -> succeed(request, 200);
        AtomicLong pauseNanos = new AtomicLong();
        onClaim = request -> {
            long claimedAt = System.nanoTime();
            onList = first -> {
                pauseNanos.accumulateAndGet(System.nanoTime() - claimedAt, Math::max);
                onList = SILENCE;
            };
            problem(412, "precondition-failed").handle(request);
        };
        clientOf(node(this::answer)).lock("a").request();
        awaitThat(() -> pauseNanos.get() > TimeUnit.MILLISECONDS.toNanos(300));
    }
}
