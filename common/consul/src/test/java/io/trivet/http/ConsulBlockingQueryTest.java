package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.SampleUsers;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.limit.LimitName;
import io.trivet.core.watch.WatchFilter;
import io.trivet.fixture.Waits;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ConsulBlockingQueryTest extends ConsulFixture {
    /** Returns when the query waits, and its subscriptions are ready. Only an event can then wake it. */
    private RawHttpClient block(String target, int watchers) {
        RawHttpClient client = send("GET", target + "&index=" + index(get(target)), "");
        Waits.awaitThat(() -> server.hub().watchers() == watchers);
        Promise<Void> ready = Promise.promise();
        server.run(() -> server.hub()
                .watch(new WatchFilter(Bytes.utf8("none"), false), Optional.empty(), event -> ready.tryComplete())
                .ifPresent(later -> ready.future().onSuccess(done -> later.cancel())));
        Waits.await(ready.future());
        get(target + "&index=2&wait=1ms");
        return client;
    }

    /** Tests rules absent-key-has-odd-index and prefix-index-never-falls. */
    @Test
    void theIndexRisesWithEachChangeAndOnlyThen() {
        for (String target : List.of("kv/p/?recurse", "kv/p/k?raw")) {
            long last = index(get(target));
            for (int i = 0; i < 12; i++) {
                (i % 6 < 5 ? put("kv/p/k", "v" + i) : delete("kv/p/k")).hasBody("true");
                long next = index(get(target + "&wait=1ms&index=" + last));
                assertTrue(next > last, target + " in step " + i);
                last = index(get(target + "&wait=0.001s&index=" + next));
                assertEquals(next, last);
            }
        }
    }

    @Test
    void aNativeWriteWakesAQuery() {
        RawHttpClient waiting = block("kv/p/?keys", 1);
        assertEquals(0, server.running());
        server.put("/v1/kv/p/k", "v", OPERATOR);
        answer(waiting).hasBody("[\"p/k\"]");
    }

    @Test
    void aDestroyedHolderWakesAQuery() {
        String id = hold("k", "delete", 0);
        RawHttpClient waiting = block("kv/k?raw", 2);
        destroy(id);
        answer(waiting).is(404);
    }

    @Test
    void aHolderThatEndsBeforeItsPartitionIsWatchedWakesAQuery() {
        server.leaders.hasLeader = partition -> false;
        String id = session("delete", 0);
        int holderPartition = partitionOf(server.workers.states.keySet().stream()
                .filter(stored -> stored.text().endsWith("/" + id))
                .findFirst()
                .orElseThrow());
        String key = Stream.iterate("k", name -> name + "k")
                .filter(name -> partitionOf(Bytes.utf8(name)) != holderPartition)
                .findFirst()
                .orElseThrow();
        put("kv/" + key + "?acquire=" + id, "held").hasBody("true");
        RawHttpClient waiting = send("GET", "kv/" + key + "?index=" + index(get("kv/" + key)), "");
        Waits.awaitThat(() -> server.hub().watchers() == 2);
        destroy(id);
        server.leaders.hasLeader = partition -> partition == holderPartition;
        answer(waiting).is(404);
    }

    private static int partitionOf(Bytes key) {
        return FakeAdminCluster.MAP.partitionOf(key.array());
    }

    /** Tests rule restart-future-sessions. */
    @Test
    void aHolderFromClocksThatWereAheadWakesAQueryAtItsCorrectedExpiry() {
        server.workers.clockAhead.set(86_400_000);
        hold("k", "delete", 0);
        RawHttpClient waiting = block("kv/k?raw", 2);
        server.workers.clockAhead.set(0);
        AtomicBoolean corrected = new AtomicBoolean();
        server.workers.gate = operation -> {
            // Most of the session's new period passes between the correction and the next read.
            if (corrected.getAndSet(operation.action() instanceof Operation.Action.Touch)) {
                server.workers.clockAhead.set(199_300);
            }
            return Future.succeededFuture();
        };
        // An equal query with an old index causes the one read that corrects the expiry.
        get("kv/k?raw&index=2&wait=1ms");
        answer(waiting).is(404);
    }

    @Test
    void aDueHolderAndAnExpiryWakeAQueryAtASlowGateway() {
        server.gatewayAheadMillis = -3_600_000;
        hold("held", "delete", 0);
        server.put("/v1/kv/expiring?ttl=200s", "v", OPERATOR);
        List<String> targets = Stream.of("kv/held", "kv/expiring")
                .map(key -> key + "?index=" + index(get(key)))
                .toList();
        server.workers.clockAhead.set(199_300);
        targets.stream()
                .map(target -> send("GET", target, ""))
                .toList()
                .forEach(waiting -> answer(waiting).is(404));
    }

    @Test
    void aFastGatewayDoesNotRepeatItsReads() {
        server.put("/v1/kv/k?ttl=200s", "v", OPERATOR);
        server.gatewayAheadMillis = 3_600_000;
        get("kv/?recurse&wait=1s&index=" + index(get("kv/?recurse"))).is(200);
        assertTrue(server.backend.pages.get() < 8, server.backend.pages::toString);
    }

    @Test
    void equalQueriesShareTheirReads() {
        String target = "kv/p/?recurse&wait=300ms&index=" + index(get("kv/p/?recurse"));
        Stream.generate(() -> send("GET", target, ""))
                .limit(100)
                .toList()
                .forEach(waiting -> answer(waiting).is(404));
        assertTrue(server.backend.pages.get() < 20, server.backend.pages::toString);
    }

    @Test
    void aQueryEndsWhenItsClientLeaves() {
        block("kv/k?raw", 1).close();
        Waits.awaitThat(() -> server.hub().watchers() == 0);
    }

    @Test
    void aRevokedUserGetsNothingFromASharedRead() {
        RawHttpClient revoked = block("kv/own-k?raw&token=reader", 1);
        RawHttpClient allowed = block("kv/own-k?raw", 1);
        users = SampleUsers.directory(List.of(SampleUsers.OPERATOR));
        put("kv/own-k", "v");
        answer(revoked).is(403);
        answer(allowed).hasBody("v");
    }

    @Test
    void aQueuedReadGoesOnWithoutItsFirstClient() {
        restartWith(TestSettings.with(new HttpApiSettings.Capacity(1, 16 << 20, 100)));
        RawHttpClient first = block("kv/own-k?raw&token=reader", 1);
        RawHttpClient second = block("kv/own-k?raw", 1);
        Runnable whileTheQueueIsBusy = () -> {
            first.close();
            users = SampleUsers.directory(List.of(SampleUsers.OPERATOR));
            put("kv/own-k", "v");
            Waits.awaitThat(() -> server.metric("http.requests.waiting") == 1);
            // Permissions are checked again only after a second in the queue.
            Waits.await(server.vertx.timer(1_100));
        };
        interrupt(
                () -> send("GET", "kv/slow?index=2", ""),
                read -> read.key().equals(Bytes.utf8("slow")),
                whileTheQueueIsBusy);
        answer(second).hasBody("v");
        assertEquals(
                0, Stream.of(LimitName.values()).mapToLong(server::refusals).sum());
    }

    @Test
    void aQueryRetriesAfterAnOverloadUntilItsWaitEnds() {
        RawHttpClient waiting = block("kv/p/?keys", 1);
        server.backend.failure = Optional.of(new ProblemException(ProblemType.OVERLOADED, "Overloaded."));
        put("kv/p/k", "v");
        get("kv/p/?keys&index=2&wait=1ms").is(500);
        server.backend.failure = Optional.empty();
        answer(waiting).hasBody("[\"p/k\"]");
    }

    @Test
    void aNodeThatIsNotReadySendsItsClientsAway() {
        get("status/leader", "Accept: */*").hasBody("\"w1:8500\"");
        RawHttpClient waiting = block("kv/k?raw", 1);
        server.backend.ready = false;
        get("status/leader").is(500);
        answer(waiting).is(500);
    }
}
