package io.trivet.activity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.User;
import io.trivet.auth.UserRole;
import io.trivet.core.data.Bytes;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.FairShares;
import io.trivet.http.backend.FinishedRequest;
import io.trivet.http.backend.FinishedRequest.Key;
import io.trivet.http.backend.NodeStatus;
import io.trivet.memory.FairShare;
import io.trivet.telemetry.Metrics;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Records requests on two nodes, and reads the sum as a user would. */
final class ActivityTest {
    private static final String KEY = "/v1/kv/{key}";
    static final FinishedRequest.Timing NO_TIMING =
            new FinishedRequest.Timing("GET", MultiMap.caseInsensitiveMultiMap(), 0, 0, RequestTimeline.NONE);

    private long now = 1_800_000_000_000L;
    private final Node w1 = new Node();
    private final Node w2 = new Node();

    private final class Node {
        private final Metrics metrics = new Metrics("node");
        private final FairShares shares = new FairShares(newShare(), newShare(), newShare());
        private final ActivityRecorder recorder = new ActivityRecorder(metrics, () -> now, shares);
        private double commits;
        private double commitSeconds;

        Node() {
            metrics.functionCounter("store.statements", "", () -> commits);
            metrics.functionCounter("store.commit.seconds", "", () -> commitSeconds);
        }

        void read(String user, String key, long bytes, long micros) {
            recorder.record(request(KEY, user, bytes, micros, new Key(Bytes.utf8(key), false, 0)));
        }

        void sample(int times, long delayMillis, long commitMillis) {
            for (int i = 0; i < times; i++) {
                commits++;
                commitSeconds += commitMillis / 1e3;
                recorder.sample(delayMillis * 1_000);
            }
        }
    }

    private static FairShare newShare() {
        return new FairShare(LimitRegistry.unread().open(LimitName.HTTP_WATCHERS, 100), () -> true);
    }

    private static FinishedRequest request(String route, String user, long bytes, long micros, Key... keys) {
        return new FinishedRequest(
                route, true, false, 200, user, "10.0.0.1", List.of(keys), bytes, 0, micros, NO_TIMING);
    }

    private JsonObject seenBy(User reader, NodeStatus... expected) {
        Map<String, Bytes> answers = new TreeMap<>(Map.of("w1", w1.recorder.snapshot(), "w2", w2.recorder.snapshot()));
        return new ClusterActivity("w1", List.of(expected), answers, now).toJson(reader);
    }

    @Test
    void addsUpTheFoldersOfABusyGroup() {
        for (int i = 0; i < 20_000; i++) {
            w1.read("ann", "orders/@42/items/" + i, 10, 100);
            w2.read("ann", "users/@42/name", 10, 100);
        }
        for (int i = 0; i < 10_000; i++) {
            w1.read("ann", "orders/@43/items/" + i, 10, 100);
        }
        Map<String, Bytes> answers = Map.of("w1", w1.recorder.snapshot(), "w2", w2.recorder.snapshot());
        Map<String, Long> percents = new ClusterActivity("w1", List.of(), answers, now).groupRequestPercents();
        assertEquals(Set.of("@42"), percents.keySet());
        assertEquals(80, percents.get("@42"), 2);
    }

    private List<Object> column(String list, String field) {
        return column(seenBy(User.ANONYMOUS), list, field);
    }

    private static List<Object> column(JsonObject activity, String list, String field) {
        return activity.getJsonArray(list).stream()
                .map(row -> ((JsonObject) row).getValue(field))
                .toList();
    }

    @Test
    void heavyKeysSurviveAFloodOfDistinctKeys() {
        for (int i = 0; i < 20_000; i++) {
            Node node = i < 10_000 ? w1 : w2;
            node.read("user" + i, "scan/" + i + "/key", 100, 1_000);
            if (i % 20 == 0) {
                node.read("shop", "frequent", 1, 1);
            }
            if (i % 10_000 == 5_000) {
                node.read("shop", "large", 500_000, 1);
                node.read("shop", "slow", 20_000, 5_000_000);
            }
        }
        w1.read("shop", "x".repeat(50_000), 20_000, 9_000_000);

        List<Object> keys = column("keys", "name");
        assertEquals("slow", keys.get(0));
        assertEquals(1_000, (long) column("keys", "requests").get(keys.indexOf("frequent")), 200);
        assertEquals(1_000_000L, column("keys", "bytes").get(keys.indexOf("large")));
        assertEquals(20_000, (long) column("prefixes", "requests").get(0), 400);
        assertTrue(w1.recorder.snapshot().length() < 3 * LoadTable.CAPACITY * 25);
    }

    @Test
    void aBatchChargesALargeValueToItsKey() {
        w1.recorder.record(request(
                "/v1/batch",
                "shop",
                100_200,
                10,
                new Key(Bytes.utf8("a:b/large"), false, 100_000),
                new Key(Bytes.utf8("a:c"), false, 0)));

        assertEquals(List.of(100_100L, 100L), column("keys", "bytes"));
        assertEquals(List.of("a:", "a:b/"), column("prefixes", "name"));
        assertEquals(List.of(2L), column("users", "requests"));
    }

    @Test
    void aSmallWriterStaysVisibleAmongLargeReaders() {
        List<Key> keys = List.of(new Key(Bytes.utf8("a"), false, 0), new Key(Bytes.utf8("b"), false, 0));
        w1.recorder.record(new FinishedRequest("/v1/txn", false, false, 200, "ann", "", keys, 100, 80, 2, NO_TIMING));
        IntStream.range(0, 3_000).forEach(i -> w1.read("bob", "key" + i / 3, 50_000, 0));

        assertEquals(List.of(40L, 40L), column("keys", "written_bytes").subList(0, 2));
        assertEquals(List.of(80L, 0L), column("users", "written_bytes"));
    }

    @Test
    void aFloodIsReportedWithoutItsKeyUntilItEnds() {
        IntStream.range(0, 3_000).forEach(i -> w1.read("shop", "key" + i % 10, 1, 100_000));
        now += 10_000;
        assertEquals(List.of(), column("findings", "kind"));

        IntStream.range(0, 4_000).forEach(i -> w1.read("shop", "secret", 1, 100_000));
        now += 10_000;
        assertEquals(List.of("One key is flooded with requests."), column("findings", "description"));

        now += 10_000;
        assertEquals(List.of(), column("findings", "kind"));
    }

    @Test
    void aFloodingUserIsNamedOnceAnotherUserHasRequests() {
        IntStream.range(0, 12_000).forEach(i -> w1.read("ads", "key" + i % 10, 1, 100_000));
        w2.read(FinishedRequest.UNAUTHENTICATED, "cart", 1, 100_000);
        int open = FinishedRequest.STILL_OPEN;
        w2.recorder.record(new FinishedRequest(KEY, true, true, open, "idle", "", List.of(), 9, 0, 0, NO_TIMING));
        now += 10_000;
        assertEquals(List.of(), column("findings", "kind"));

        w2.read("shop", "cart", 1, 100_000);
        assertEquals(
                List.of("The user ads floods the cluster: its requests took most of the time in the last minute."),
                column("findings", "description"));
    }

    @Test
    void aUserWhoHoldsMostOfALimitIsNamedButNotToOtherTeams() {
        w1.shares.watchers().add("ads", 51);
        w2.shares.watchers().add("ads", 50);
        w2.shares.connections().add("ads", 80);
        w2.shares.watchers().add("shop", 1);

        assertEquals(
                List.of("The user ads holds most of a limit: the watches of w1, the connections of w2."),
                column("findings", "description"));
        assertEquals(
                JsonObject.of("ads", 101, "shop", 1), seenBy(User.ANONYMOUS).getJsonObject("watches"));
        JsonObject seen = seenBy(User.of("shop", UserRole.VIEWER, Optional.of(List.of("")), Optional.empty()));
        assertEquals(List.of("user_share"), column(seen, "findings", "kind"));
        assertFalse(seen.encode().contains("ads"), seen::encode);
    }

    @Test
    void anOpenWatchCountsWithItsBytesButNotAsARequest() {
        List<Key> prefix = List.of(new Key(Bytes.utf8("ads/"), true, 0));
        int open = FinishedRequest.STILL_OPEN;
        w1.recorder.record(new FinishedRequest(
                FinishedRequest.WATCH_ROUTE, true, true, open, "ads", "", prefix, 700, 0, 9_000_000, NO_TIMING));

        assertEquals(List.of(700L), column("prefixes", "bytes"));
        assertEquals(List.of(700L), column("users", "bytes"));
        assertEquals(List.of(0L), column("users", "requests"));
        assertEquals(List.of(0L), column("users", "micros"));
    }

    @Test
    void aReaderSeesOnlyItsKeysAndOnlyAnOperatorWithAllKeysSeesOthers() {
        w1.read("ann", "shop/eu/cart", 1, 2);
        w2.read("bob", "shop/us/cart", 1, 1);
        for (UserRole role : List.of(UserRole.VIEWER, UserRole.BACKUP, UserRole.OPERATOR)) {
            JsonObject seen = seenBy(User.of("ann", role, Optional.of(List.of("shop/eu/")), Optional.empty()));

            assertEquals(List.of("shop/eu/cart"), column(seen, "keys", "name"));
            assertEquals(List.of("shop/eu/"), column(seen, "prefixes", "name"));
            assertEquals("ann", column(seen, "users", "name").get(0));
            assertFalse(seen.encode().contains("bob"));
            assertFalse(seen.encode().contains("10.0.0.1"));
        }
        assertEquals(List.of("ann", "bob"), column("users", "name"));
        assertEquals(List.of("10.0.0.1"), column("addresses", "name"));
    }

    @Test
    void theSeriesAddsUpAllNodesWithoutTheTimeOfLongPolls() {
        IntStream.range(0, 18).forEach(i -> w1.read("shop", "a", 1, 1_000));
        w2.read("shop", "a", 1, 80_000);
        w2.recorder.record(
                new FinishedRequest(KEY, true, true, 503, "shop", "", List.of(), 0, 0, 30_000_000, NO_TIMING));
        w2.metrics.functionCounter("failovers", "", () -> 3);
        w2.sample(2, 0, 0);
        now += 10_000;

        JsonObject step = seenBy(User.ANONYMOUS).getJsonArray("series").getJsonObject(89);
        assertEquals(2, step.getJsonObject("kinds").getDouble("read"));
        assertEquals(0.1, step.getDouble("errors_per_second"));
        assertEquals(3, step.getLong("failovers"));
        assertEquals(1_000, step.getDouble("p50_micros"), 100);
        assertEquals(80_000, step.getDouble("p99_micros"), 8_000);
        assertEquals(List.of(98_000L), column("users", "micros"));
    }

    @Test
    void aLongPollIsChargedItsPhasesUpToItsDuration() {
        RequestTimeline timeline = new RequestTimeline(() -> now * 1_000_000);
        Promise<Void> turn = Promise.promise();
        timeline.measure("queue", turn.future());
        now += 7;
        turn.complete();
        FinishedRequest.Timing timing =
                new FinishedRequest.Timing("GET", MultiMap.caseInsensitiveMultiMap(), 0, 0, timeline);
        w1.recorder.record(new FinishedRequest(KEY, true, true, 304, "ann", "", List.of(), 0, 0, 30_000_000, timing));
        w1.recorder.record(new FinishedRequest(KEY, true, true, 200, "bob", "", List.of(), 0, 0, 5_000, timing));
        w1.recorder.record(
                new FinishedRequest("/v1/locks", false, true, 200, "eve", "", List.of(), 0, 0, 9_000, timing));

        assertEquals(List.of(7_000L, 5_000L, 0L), column("users", "micros"));
    }

    @Test
    void aBusyNodeCountsASlowRequestExactly() {
        IntStream.range(0, 200).forEach(i -> w1.read("shop", "fast", 1, 1));
        w1.read("shop", "slow", 1, 5_000_000);

        assertEquals(5_000_000L, column("keys", "micros").get(0));
    }

    @Test
    void fiveCommitsOfSecondsShowASlowDisk() {
        w1.sample(30, 1, 1);
        w2.sample(4, 1, 5_000);
        assertEquals(List.of(), column("findings", "kind"));
        w2.sample(1, 1, 5_000);
        assertEquals(List.of("slow_disk"), column("findings", "kind"));
    }

    @Test
    void namesLastAMinuteAndCountsAQuarterOfAnHour() {
        w1.read("shop", "a", 1, 1);
        now += 59_000;
        assertEquals(List.of("a"), column("keys", "name"));
        now += 1_000;
        assertEquals(List.of(), column("keys", "name"));
        now += 840_000;
        assertEquals(0.1, column("series", "requests_per_second").get(0));
        now += 910_000;
        assertTrue(w1.recorder.snapshot().length() < 1_000, "Only the current step and its sum remain.");
    }

    @Test
    void tellsASlowDiskFromASlowNodeAndFromOnePause() {
        w1.sample(30, 1, 1);
        w2.sample(30, 1, 1);
        w2.sample(1, 5_000, 5_000);
        assertEquals(List.of(), column("findings", "kind"));
        w2.sample(15, 1, 80);
        assertEquals(List.of("slow_disk"), column("findings", "kind"));
        w2.sample(30, 80, 80);
        assertEquals(List.of("slow_node"), column("findings", "kind"));
        assertEquals(List.of("w2"), column("findings", "node"));
        w1.sample(30, 80, 80);
        assertEquals(List.of(), column("findings", "kind"));
    }

    @Test
    void saysWhyANodeIsMissing() {
        JsonObject seen = seenBy(
                User.ANONYMOUS,
                status("w2", NodeHealth.UP),
                status("w3", NodeHealth.UP),
                status("w4", NodeHealth.DOWN));

        assertEquals(List.of("did not answer", "is down"), column(seen, "missing", "reason"));
    }

    private static NodeStatus status(String name, NodeHealth health) {
        NodeStatus.Node node = new NodeStatus.Node(name, OptionalInt.empty(), "", "", Release.OWN);
        return new NodeStatus(node, NodeStatus.Role.WORKER, health, 0, NodeStatus.Stats.UNKNOWN);
    }
}
