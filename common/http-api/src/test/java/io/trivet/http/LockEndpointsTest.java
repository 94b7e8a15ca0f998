package io.trivet.http;

import static io.trivet.fixture.Waits.awaitThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.limit.LimitName;
import io.trivet.core.lock.LockCodec;
import io.trivet.core.lock.LockState;
import io.trivet.fixture.LimitAssertions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LockEndpointsTest {
    private static final HttpTestServer SERVER = new HttpTestServer();
    private static final String LOCK = "/v1/locks/a/b";
    private static final String LONG = LOCK + "?lease=1h";

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
    }

    @Test
    void aLeaseIsRenewedUntilItsRelease() {
        JsonObject lease =
                SERVER.post(LOCK + "?lease=1m&owner=Zo%C3%AB").is(200).json();
        SERVER.workers.clockAhead.set(50_000);
        assertEquals(
                fencingNumber(lease),
                fencingNumber(SERVER.put(of(lease), "").is(200).json()));
        SERVER.workers.clockAhead.set(100_000);

        SERVER.post(LOCK).problem(409, "lock-timeout");
        JsonObject shown = SERVER.get(LOCK).is(200).json();
        assertEquals("Zoë", shown.getJsonArray("holders").getJsonObject(0).getString("owner"));
        assertEquals(JsonArray.of(shown), SERVER.get("/v1/locks").json().getJsonArray("locks"));
        SERVER.delete(of(lease)).is(204);

        SERVER.put(of(lease), "").problem(404, "no-such-lease");
        SERVER.get("/v1/kv/locks/a/b").is(404);
        assertTrue(fencingNumber(SERVER.post(LOCK).is(200).json()) > fencingNumber(lease));
        SERVER.delete(of(lease)).problem(404, "no-such-lease");
    }

    @Test
    void aRenewalIsNeverReplayed() {
        String lease = of(SERVER.post(LOCK + "?lease=5s").is(200).json());
        SERVER.workers.behavior = InMemoryWorkers.Behavior.APPLY_SILENTLY;
        JsonObject unknown = SERVER.put(lease + "&timeout=100ms", "").is(504).json();
        assertTrue(unknown.getString("detail").endsWith("Send the renewal again."));
        SERVER.workers.behavior = InMemoryWorkers.Behavior.HEALTHY;
        String repeated = "Idempotency-Key: " + unknown.getString("operation");

        SERVER.workers.clockAhead.set(10_000);
        SERVER.post(LONG).is(200);
        SERVER.put(lease, "", repeated).problem(404, "no-such-lease");
    }

    @Test
    void aFastGatewayHidesNoHolder() {
        SERVER.post(LONG).is(200);
        JsonObject held = SERVER.get(LOCK).json();
        SERVER.gatewayAheadMillis = 7_200_000;
        assertEquals(held, SERVER.get(LOCK).json());
        assertEquals(JsonArray.of(held), SERVER.get("/v1/locks").json().getJsonArray("locks"));
        SERVER.get("/v1/kv/locks/a/b?consistency=local").is(200);
    }

    @Test
    void aWaiterAtAFastGatewayAsksOnlyAtItsStartAndEnd() {
        SERVER.post(LONG).is(200);
        SERVER.gatewayAheadMillis = 7_200_000;
        SERVER.post(LONG + "&wait=1s").problem(409, "lock-timeout");
        long writes = SERVER.workers.states.get(Bytes.utf8("locks/a/b")).version();
        assertTrue(writes <= 5, writes + " writes");
    }

    @Test
    void aLongPollSeesAnExpiryByTheLeadersClock() {
        SERVER.workers.clockAhead.set(3_600_000);
        SERVER.gatewayAheadMillis = -3_600_000;
        long number = fencingNumber(SERVER.post(LOCK + "?lease=1s").is(200).json());
        SERVER.get(LOCK + "?wait=15s", "If-None-Match: \"1-" + number + "\"").is(200);
    }

    @Test
    void aFullLockNamesItsLimit() {
        String acquire = LONG + "&permits=1000&owner=" + "x".repeat(500);
        RawHttpResponse refusal = Stream.generate(() -> SERVER.post(acquire))
                .limit(1_000)
                .filter(response -> response.status() != 200)
                .findFirst()
                .orElseThrow();

        assertEquals("lock-size", refusal.problem(503, "overloaded").json().getString("limit"));
        LimitAssertions.assertReachedAndLeft(SERVER.memory.limits(), LimitName.LOCK_SIZE);
    }

    @Test
    void aPageOfLargeLocksEndsEarly() {
        List<LockState.Waiter> waiters = IntStream.range(0, 2_000)
                .mapToObj(i -> new LockState.Waiter(new UUID(0, i), "", 1, 1L << 50))
                .toList();
        byte[] lock = ((KeyState.Content.Value) LockCodec.encode(new LockState(List.of(), waiters)))
                .bytes()
                .array();
        for (String name : List.of("a", "b")) {
            String head = "PUT /v1/kv/locks/" + name + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: "
                    + LockCodec.MEDIA_TYPE;
            try (RawHttpClient client = SERVER.connect()) {
                client.send(head + "\r\nContent-Length: " + lock.length + "\r\n\r\n")
                        .send(lock)
                        .read()
                        .is(201);
            }
        }

        JsonObject first = SERVER.get("/v1/locks").json();
        assertEquals(1, first.getJsonArray("locks").size());
        assertEquals(
                1,
                SERVER.get("/v1/locks?after=" + first.getString("next"))
                        .json()
                        .getJsonArray("locks")
                        .size());
    }

    @Test
    void aLostAnswerIsSafeToRetry() {
        SERVER.workers.behavior = InMemoryWorkers.Behavior.APPLY_SILENTLY;
        String id = SERVER.post(LONG + "&timeout=100ms")
                .problem(504, "outcome-unknown")
                .json()
                .getString("lease_id");
        SERVER.workers.behavior = InMemoryWorkers.Behavior.HEALTHY;

        SERVER.post(LONG).problem(409, "lock-timeout");
        assertEquals(
                id, SERVER.post(LONG, "Idempotency-Key: " + id).is(200).json().getString("lease_id"));
    }

    @Test
    void waitersAreServedInOrderAndLeaveByDisconnecting() {
        JsonObject holder = SERVER.post(LONG).is(200).json();
        try (RawHttpClient first = startWaiting(1, "Idempotency-Key: " + UUID.randomUUID());
                RawHttpClient gone = startWaiting(2);
                RawHttpClient last = startWaiting(3)) {
            gone.finish();
            awaitWaiters(2);
            SERVER.delete(of(holder)).is(204);
            JsonObject next = first.read().is(200).json();
            awaitWaiters(1);
            SERVER.delete(of(next)).is(204);
            assertTrue(fencingNumber(last.read().is(200).json()) > fencingNumber(next));
        }
        assertEquals(0, SERVER.metric("lock.waiters"));
    }

    /** The release overtakes the request that takes the waiter's turn, so only the leader can notice it. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aReleasedWaiterDoesNotGetTheLock(int permits) {
        String acquire = LONG + "&permits=" + permits;
        List<JsonObject> holders = Stream.generate(
                        () -> SERVER.post(acquire).is(200).json())
                .limit(permits)
                .toList();
        UUID id = UUID.randomUUID();
        try (RawHttpClient waiter = SERVER.connect()) {
            waiter.send(HttpTestServer.request("POST", acquire + "&wait=30s", new byte[0], "Idempotency-Key: " + id));
            awaitWaiters(1);
            Promise<Void> asked = Promise.promise();
            Promise<Void> released = Promise.promise();
            SERVER.workers.gate = operation -> operation.action() instanceof Action.Acquire && asked.tryComplete()
                    ? released.future()
                    : Future.succeededFuture();
            SERVER.delete(of(holders.getFirst())).is(204);
            awaitThat(asked.future()::isComplete);

            SERVER.delete(LOCK + "?lease_id=" + id).is(204);
            SERVER.run(released::complete);
            waiter.read().problem(409, "lock-timeout");
        }
        assertEquals(
                permits - 1, SERVER.get(LOCK).json().getJsonArray("holders").size());
    }

    @Test
    void aWaiterGetsTheLockOfAnExpiredHolder() {
        SERVER.post(LOCK + "?lease=1s").is(200);
        SERVER.post(LONG + "&wait=15s").is(200);
    }

    @Test
    void aNodeThatIsNotReadySendsItsWaitersAway() {
        SERVER.post(LONG).is(200);
        try (RawHttpClient waiter = startWaiting(1)) {
            SERVER.run(() -> SERVER.hub().endAll("Not ready."));
            assertTrue(waiter.read().problem(503, "unavailable").json().containsKey("lease_id"));
        }
        awaitWaiters(1);
    }

    @Test
    void aLongPollEndsOnlyWhenTheHoldersChange() {
        JsonObject lease = SERVER.post(LONG).is(200).json();
        String known = "If-None-Match: " + SERVER.get(LOCK).etag();
        SERVER.put(of(lease), "").is(200);
        SERVER.get(LOCK + "?wait=100ms", known).is(304);
        try (RawHttpClient observer = SERVER.connect()) {
            observer.send(HttpTestServer.request("GET", LOCK + "?wait=30s", new byte[0], known));
            SERVER.delete(of(lease)).is(204);
            assertTrue(observer.read().is(200).json().getJsonArray("holders").isEmpty());
        }
    }

    @Test
    void anOrdinaryValueIsNeitherALockNorOverwritten() {
        SERVER.put("/v1/kv/locks/a/b", "forged", "Content-Type: " + LockCodec.MEDIA_TYPE)
                .is(201);

        SERVER.post(LOCK).problem(409, "not-a-lock");
        SERVER.get(LOCK).problem(409, "not-a-lock");
        assertTrue(SERVER.get("/v1/locks").json().getJsonArray("locks").isEmpty());
        SERVER.get("/v1/kv/locks/a/b").hasBody("forged");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a?lease=999ms",
                "a?lease=25h",
                "a?wait=31s",
                "a?permits=0",
                "a?permits=1001",
                "a?prefix=shop"
            })
    void rejectsInvalidParameters(String rest) {
        SERVER.post("/v1/locks/" + rest).problem(400, "malformed-parameter");
        SERVER.delete(LOCK + "?lease_id=1").problem(400, "malformed-parameter");
        assertTrue(SERVER.workers.states.isEmpty());
    }

    private static RawHttpClient startWaiting(int position, String... headers) {
        RawHttpClient client =
                SERVER.connect().send(HttpTestServer.request("POST", LONG + "&wait=30s", new byte[0], headers));
        awaitWaiters(position);
        return client;
    }

    private static void awaitWaiters(int count) {
        awaitThat(() -> SERVER.get(LOCK).json().getJsonArray("waiters").size() == count);
    }

    private static String of(JsonObject lease) {
        return LOCK + "?lease_id=" + lease.getString("lease_id");
    }

    private static long fencingNumber(JsonObject lease) {
        return lease.getLong("fencing_number");
    }
}
