package io.trivet.core.listing;

import static io.trivet.core.listing.ListingCluster.keys;
import static io.trivet.core.listing.ListingCluster.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.listing.KeyListing.Page;
import io.trivet.core.listing.KeyListing.Query;
import io.trivet.core.listing.ListingCluster.Message;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which requests a list takes. The simulation tests that their answers reveal stale leaders and damage. */
class CrossCheckTest {
    private final ListingCluster cluster = new ListingCluster(3, 24);

    private List<String> put(String prefix, int count, String value) {
        List<String> keys =
                IntStream.range(0, count).mapToObj(i -> prefix + (1_000 + i)).toList();
        keys.forEach(key -> cluster.put(key, value));
        return keys;
    }

    private List<LaneQuery> requests() {
        return cluster.messages.stream()
                .filter(message -> message.request() instanceof LaneQuery)
                .map(message -> (LaneQuery) message.request())
                .toList();
    }

    private Page listSlowly(Query query) {
        Future<Page> page = cluster.start(query);
        cluster.scheduler.advance(200);
        assertTrue(page.succeeded(), page::toString);
        return page.result();
    }

    /** The worker loses the key, unless it leads it. */
    private boolean loseCopy(int worker, String key) {
        Bytes bytes = Bytes.utf8(key);
        if (cluster.leaderOf(key) != worker) {
            cluster.databases.get(worker).damage(cluster.map.partitionOf(bytes.array()), bytes, Optional.empty());
        }
        return cluster.leaderOf(key) != worker;
    }

    @Test
    void eachLaneGetsOneRequestAndRunsOneQuery() {
        List<String> keys = put("a/", 30, "v");
        assertEquals(keys, keys(cluster.list("a/")));
        assertEquals(List.of(0, 1, 2), cluster.receiversOf(Object.class));
        assertEquals(3, cluster.queries);

        cluster.lanes = 2;
        cluster.scheduler.advance(100);
        assertEquals(keys, keys(cluster.list("a/")));
        assertEquals(List.of(0, 0, 1, 1, 2, 2), cluster.receiversOf(LaneQuery.class));
    }

    @Test
    void readsOnlyTheKeysAgainThatDiffer() {
        List<String> keys = put("a/", 30, "v");
        String changed = keys.get(7);
        loseCopy((cluster.leaderOf(changed) + 1) % 3, changed);

        assertEquals(keys, keys(cluster.list("a/")));
        assertEquals(3, cluster.queries);
        assertEquals(List.of(Bytes.utf8(changed)), requests().get(3).disputed());
    }

    @Test
    void aWitnessThatLacksAllKeysOnlyAddsSteps() {
        List<String> keys = put("a/", 900, "v");
        keys.forEach(key -> loseCopy((cluster.leaderOf(key) + 1) % 3, key));

        assertEquals(keys, keys(listSlowly(query("a/", false))));
        assertTrue(requests().stream().allMatch(request -> request.disputed().size() <= 256));
    }

    @Test
    void anUnreadableCopyLeavesTheKeyToTheOtherVoter() {
        List<String> keys = put("a/", 30, "v");
        Bytes key = Bytes.utf8(keys.get(7));
        int witness = (cluster.leaderOf(keys.get(7)) + 1) % 3;
        cluster.databases.get(witness).alter(cluster.map.partitionOf(key.array()), key, true);

        assertEquals(keys, keys(cluster.list("a/")));
    }

    @Test
    void prefersAWitnessThatHasCaughtUp() {
        cluster.health = new WorkerHealth() {
            @Override
            public boolean isCatchingUp(int worker) {
                return worker == 1;
            }
        };
        cluster.list("a/");
        assertEquals(List.of(), requests().get(1).witnessed());
    }

    @Test
    void avoidsAWitnessForASecondAfterItWasLate() {
        String group = "@g/";
        int leader = cluster.leaderOf(group);
        int frozen = (leader + 1) % 3;
        cluster.isLost = message -> message.to() == frozen;
        listSlowly(query(group, false));
        assertEquals(List.of(0, 1, 2), cluster.receiversOf(LaneQuery.class));

        cluster.list(group);
        assertEquals(2, requests().size());
        cluster.scheduler.advance(1_000);
        listSlowly(query(group, false));
        assertEquals(3, requests().size());
    }

    @Test
    void theCopiesCountTowardsTheSizeOfAnAnswer() {
        List<String> keys = put("a/" + "k".repeat(1_000), 1_000, "");
        List<String> listed = new ArrayList<>();
        for (Page page = new Page(List.of(), true); page.more(); listed.addAll(keys(page))) {
            Bytes after = Bytes.utf8(listed.isEmpty() ? "" : listed.get(listed.size() - 1));
            page = cluster.list(new Query(KeySpan.of(Bytes.utf8("a/"), after), 1_000, true, 1 << 20, false, 5_000));
        }
        assertEquals(keys, listed);
        long largest = cluster.answers.stream()
                .mapToLong(page -> bytesOf(page.led().items())
                        + bytesOf(page.witnessed().copies().orElseThrow()))
                .max()
                .orElseThrow();
        assertEquals(LaneKeyListing.DEFAULT_PAGE_BYTES, largest, 1_024);
    }

    private static long bytesOf(List<? extends ScannedKey> items) {
        return items.stream().mapToLong(ScannedKey::bytes).sum();
    }

    @Test
    void manyExpiredKeysNeedNeitherTombstonesNorManySteps() {
        Operation.Action expiring = new Operation.Action.Put(Bytes.EMPTY, "", 2_000);
        IntStream.range(0, 1_500).forEach(i -> cluster.write("a/" + i, expiring));
        cluster.put("a/last", "v");
        cluster.scheduler.advance(600);
        cluster.scheduler.stall(10_000);

        assertEquals(List.of("a/last"), keys(listSlowly(query("a/", false))));
        assertTrue(requests().size() <= 6, requests().size() + " requests");
        assertTrue(
                cluster.answers.stream().allMatch(page -> page.led().readKeys().isEmpty()));
    }

    @ParameterizedTest
    @CsvSource({"1, 2, false", "2, 1, false", "1, 2, true", "2, 1, true"})
    void findsALeaderThatNoQuorumConfirms(int promiser, int silent, boolean snapshot) {
        cluster.isLost = message -> asksWitness(message, silent);
        listAfterUnfinishedElection(promiser, snapshot);
    }

    @ParameterizedTest
    @CsvSource({"1, 2, false", "2, 1, false", "1, 2, true", "2, 1, true"})
    void waitsForTheSlowWitnessThatConfirmsALeader(int promiser, int slow, boolean snapshot) {
        cluster.delayMillis = message -> asksWitness(message, slow) ? 1_000 : 1;
        // The leader never hears of the higher promise, so a search changes nothing.
        cluster.isLost = message -> message.to() == promiser && message.request() instanceof ReplicaRequest;
        listAfterUnfinishedElection(promiser, snapshot);
    }

    private static boolean asksWitness(Message message, int worker) {
        return message.to() == worker
                && message.request() instanceof LaneQuery query
                && query.partitions().isEmpty();
    }

    /** A candidate has got one promise, and has stopped. Nothing else happens in that partition. */
    private void listAfterUnfinishedElection(int promiser, boolean snapshot) {
        Ballot higher = Ballot.of(1, 100, 3 - promiser);
        cluster.lane(promiser).handle(new ReplicaRequest.Prepare(0, higher, 7, cluster.map.config(0)));
        cluster.stallMillis = 1;
        String group = IntStream.range(0, 1_000)
                .mapToObj(i -> "@" + i + "/")
                .filter(name -> cluster.map.partitionOf(Bytes.utf8(name).array()) == 0)
                .findFirst()
                .orElseThrow();

        Future<Page> page = cluster.start(query(group, snapshot));
        cluster.scheduler.advance(2_500);
        assertTrue(page.succeeded(), page::toString);
    }

    @Test
    void aLargeFolderCostsOneStep() {
        List.of("a/x/", "a/y/", "a/z/").forEach(folder -> put(folder, 200, "v"));
        KeySpan span =
                new KeySpan(Bytes.utf8("a/"), Bytes.EMPTY, Bytes.EMPTY, false, Bytes.utf8("/"), Bytes.EMPTY, false, 0);

        assertEquals(
                List.of("a/x/", "a/y/", "a/z/"), keys(cluster.list(new Query(span, 9, false, 1 << 20, false, 5_000))));
        assertEquals(4 * 3, cluster.queries);
    }
}
