package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.SampleUsers;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.link.SiteRecords;
import io.trivet.core.sharing.ProposedPlan;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.core.sharing.SitePlan;
import io.trivet.fixture.Waits;
import io.trivet.http.backend.FinishedRequest;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.server.StrictDecoding;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class ConsulSessionTest extends ConsulFixture {
    @Test
    void aSessionReportsNoKeyForLogsAndTraces() {
        Promise<FinishedRequest> finished = Promise.promise();
        server.backend.onFinished = finished::tryComplete;
        session("release", 0);
        assertEquals(List.of(), Waits.await(finished.future()).keys());
    }

    /** Tests rule limit-sessions-per-user. */
    @Test
    void aUserWithTooManySessionsGetsNoMoreUntilTheirRecordsExpire() {
        String id = session("release", 0);
        KeyState stored = server.workers.states.values().iterator().next();
        for (int number = 0; number < 10_000; number++) {
            String group = id.substring(0, 7) + Integer.toHexString(number % 16);
            String key = "%FF/consul/sessions/@" + group + "/" + number;
            server.workers.states.put(Bytes.of(StrictDecoding.percentDecode(key).orElseThrow()), stored);
        }
        assertTrue(put("session/create", "{\"TTL\":\"10s\"}").is(409).text().contains("10,000 sessions"));
        put("session/renew/" + id, "").is(200);
        session("release", 0, SampleUsers.as(SampleUsers.CLIENT));
        server.workers.states.clear();
        session("release", 0);
    }

    @Test
    void aSessionExcludesOthersForTwiceItsTtlAfterEachRenewal() {
        String id = hold("k", "release", 0);
        server.workers.clockAhead.set(150_000);
        put("session/renew/" + id, "").is(200);
        server.workers.clockAhead.set(300_000);
        String other = session("release", 0);
        put("kv/k?acquire=" + other, "").hasBody("false");
        server.workers.clockAhead.set(351_000);
        put("kv/k?acquire=" + other, "").hasBody("true");
        assertEquals(2, entry("k").getInteger("LockIndex"));
    }

    /** Tests rule end-by-agreed-time. */
    @Test
    void aFastGatewayEndsNoSession() {
        String id = hold("k", "release", 0);
        server.gatewayAheadMillis = 250_000;
        assertEquals(id, entry("k").getString("Session"));
        put("session/renew/" + id, "").is(200);
    }

    /** Tests rule end-by-agreed-time. */
    @Test
    void aFastGatewaySkipsNoLockDelay() {
        destroy(hold("k", "delete", 50));
        server.gatewayAheadMillis = 60_000;
        put("kv/k?acquire=" + session("release", 0), "").hasBody("false");
    }

    /** Tests rule end-session-by-writing. */
    @Test
    void aLateRenewalCannotBringBackASession() {
        String id = hold("k", "delete", 60);
        interrupt(() -> send("PUT", "session/renew/" + id, ""), operation -> !operation.isRead(), () -> {
                    server.workers.clockAhead.set(201_000);
                    get("kv/k").is(404);
                })
                .is(404);
        get("kv/k").is(404);
    }

    /** Tests rule end-session-by-writing. */
    @Test
    void aLateEndCannotUndoARenewal() {
        String id = hold("k", "delete", 0);
        server.workers.clockAhead.set(201_000);
        interrupt(() -> send("GET", "kv/k", ""), operation -> !operation.isRead(), () -> {
                    server.workers.clockAhead.set(150_000);
                    put("session/renew/" + id, "").is(200);
                })
                .is(200);
    }

    /** Tests rule ended-session-frees-keys. */
    @Test
    void allKeysOfAnEndedSessionAreFree() {
        String deleting = hold("p/a", "delete", 0);
        put("kv/p/b?acquire=" + deleting, "").hasBody("true");
        String releasing = hold("p/c", "release", 0);
        long held = index(get("kv/p/c"));
        destroy(deleting);
        destroy(releasing);

        get("kv/p/?keys").hasBody("[\"p/c\"]");
        server.get("/v1/kv/p/a", OPERATOR).is(404);
        assertNull(entry("p/c").getString("Session"));
        put("kv/p/c?cas=" + held, "").hasBody("false");
        put("kv/p/c?cas=" + index(get("kv/p/c")), "").hasBody("true");
    }

    /** Tests rule lock-delay-outlives-key. */
    @Test
    void theLockDelayOutlivesTheKey() {
        destroy(hold("k", "delete", 50));
        String acquire = "kv/k?acquire=" + session("release", 0);
        get("kv/k").is(404);
        put(acquire, "").hasBody("false");
        delete("kv/k").hasBody("true");
        put(acquire, "").hasBody("false");
        server.workers.clockAhead.set(55_000);
        put(acquire, "").hasBody("true");
    }

    /** Tests rule commit-needs-live-sessions. */
    @Test
    void aGuardedWriteFailsIfTheSessionEndsBeforeTheCommit() {
        String id = hold("lock", "release", 0);
        String guarded = transaction(operation("check-session", "lock").put("Session", id), operation("set", "data"));
        interrupt(() -> send("PUT", "txn", guarded), step -> step.action().valueBytes() > 0, () -> destroy(id))
                .is(409);
        get("kv/data").is(404);
    }

    /** Tests rule commit-needs-live-sessions. */
    @Test
    void anAcquisitionFailsIfTheSessionEndsBeforeTheCommit() {
        String id = session("release", 0);
        RawHttpResponse refusal = interrupt(
                () -> send("PUT", "kv/k?acquire=" + id, "v"),
                step -> step.action().valueBytes() > 0,
                () -> destroy(id));
        assertTrue(refusal.is(500).text().startsWith("invalid session"));
    }

    /** Tests rule read-again-after-holder-ends. */
    @Test
    void aSnapshotAndItsSessionsShowOneMoment() {
        String id = hold("p/old", "delete", 0);
        RawHttpResponse listed = interrupt(() -> send("GET", "kv/p/?recurse", ""), Operation::isRead, () -> {
            put("kv/p/new", "").hasBody("true");
            destroy(id);
        });
        assertTrue(listed.is(200).text().contains("p/new"));
    }

    /** Tests rule read-again-after-holder-ends. */
    @Test
    void aListEndsAlthoughItsHoldersKeepEnding() {
        for (int i = 0; i < 10; i++) {
            server.workers.clockAhead.set(i * 10_000L);
            hold("p/" + i, "release", 0);
        }
        // Each lookup of the last holder lets the time pass in which one more session ends.
        String last = entry("p/9").getString("Session");
        server.workers.clockAhead.set(205_000);
        AtomicInteger lookups = new AtomicInteger();
        server.workers.gate = operation -> {
            if (operation.key().text().endsWith(last)) {
                server.workers.clockAhead.set(205_000 + lookups.incrementAndGet() * 10_000L);
            }
            return Future.succeededFuture();
        };

        get("kv/p/?recurse").is(200);

        assertEquals(3, lookups.get());
    }

    @Test
    void sessionsThatNeedHealthChecksAreRefused() {
        put("session/create", "").is(400);
        put("session/create", "{\"TTL\": \"10s\", \"Checks\": [\"web\"]}").is(400);
        put("session/create", "{\"TTL\": \"10s\", \"Node\": \"n\"}").is(400);
        get("session/list").hasBody("[]");
        String id =
                put("session/create", "{\"checks\": [], \"Name\": null}").json().getString("ID");
        put("session/renew/" + id, "").is(200);
        server.workers.clockAhead.set(1_000_000);
        assertTrue(get("session/list").text().contains(id));
    }

    @Test
    void onlyASessionWithATtlMayNameTheDefaultCheck() {
        put("session/create", "{\"TTL\": \"10s\", \"Checks\": [\"serfHealth\"]}")
                .is(200);
        put("session/create", "{\"TTL\": \"10s\", \"NodeChecks\": [ \"serfHealth\" ]}")
                .is(200);
        put("session/create", "{\"TTL\": \"10s\", \"Checks\": [\"serfHealth\", \"web\"]}")
                .is(400);
        put("session/create", "{\"Checks\": [\"serfHealth\"]}").is(400);
    }

    @Test
    void aRenewalPassesAFullQueue() {
        restartWith(TestSettings.with(new HttpApiSettings.Capacity(1, 16 << 20, 100)));
        String renew = "session/renew/" + session("release", 0);
        interrupt(
                        () -> send("GET", "kv/k", ""),
                        Operation::isRead,
                        () -> put(renew, "").is(200))
                .is(404);
    }

    @Test
    void aFailedEndOfTheHolderIsNotAnUnknownOutcomeOfTheWrite() {
        hold("k", "release", 0);
        server.workers.clockAhead.set(201_000);
        RawHttpResponse refusal = interrupt(
                () -> send("PUT", "kv/k", "v"),
                operation -> !operation.isRead(),
                () -> server.workers.behavior = InMemoryWorkers.Behavior.APPLY_SILENTLY);
        assertTrue(refusal.is(500).text().contains("Nothing was changed"), refusal::text);
    }

    @Test
    void aSharedKeyCannotBeAcquired() {
        share("shared/");
        put("kv/shared/k?acquire=" + hold("local", "release", 0), "").is(400);
    }

    /** Tests rule readers-remove-ended-keys. */
    @Test
    void aReaderRemovesNoSharedKey() {
        destroy(hold("shared/k", "delete", 0));
        destroy(hold("local", "delete", 0));
        share("shared/");
        get("kv/?recurse").is(404);
        server.get("/v1/kv/local", OPERATOR).is(404);
        server.get("/v1/kv/shared/k", OPERATOR).hasBody("held");
    }

    private void share(String prefix) {
        SitePlan plan = SitePlan.NONE.next(Map.of("eu", "cluster"), Map.of(prefix, Optional.of("eu")));
        SiteRecords records = new SiteRecords(server.api().services().backend().operations()::submit);
        Promise<Void> stored = Promise.promise();
        server.run(() -> records.storeOffer(new SiteOffer(plan, ProposedPlan.NONE), Precondition.NONE)
                .onComplete(stored));
        Waits.await(stored.future());
    }

    /** Tests rule restart-future-sessions. */
    @Test
    void aSessionFromClocksThatWereAheadLastsOneMorePeriod() {
        server.workers.clockAhead.set(86_400_000);
        String id = hold("k", "release", 0);
        server.workers.clockAhead.set(0);
        assertEquals(id, entry("k").getString("Session"));
        server.workers.clockAhead.set(150_000);
        assertEquals(id, entry("k").getString("Session"));
        server.workers.clockAhead.set(201_000);
        put("kv/k?acquire=" + session("release", 0), "").hasBody("true");
    }

    /** Tests rule restart-future-sessions. */
    @Test
    void aLockDelayFromClocksThatWereAheadLastsOneMorePeriod() {
        server.workers.clockAhead.set(86_400_000);
        destroy(hold("k", "delete", 50));
        delete("kv/k").hasBody("true");
        server.workers.clockAhead.set(0);
        String acquire = "kv/k?acquire=" + session("release", 0);
        put(acquire, "").hasBody("false");
        server.workers.clockAhead.set(55_000);
        put(acquire, "").hasBody("true");
    }
}
