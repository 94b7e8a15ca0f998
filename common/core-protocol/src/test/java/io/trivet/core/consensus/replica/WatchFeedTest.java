package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.replica.ThreeReplicas.P;
import static io.trivet.core.consensus.replica.ThreeReplicas.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.PrefixSet;
import io.trivet.core.watch.WatchFeed;
import io.trivet.core.watch.WatchPosition;
import io.vertx.core.Future;
import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the watch feed of a real leader. */
class WatchFeedTest {
    private final ThreeReplicas cluster = new ThreeReplicas();
    private final WatchFeed feed = new WatchFeed(
            cluster.scheduler,
            LimitRegistry.unread(),
            new WatchFeed.Limits(20, 1 << 20, 100, WatchFeed.Limits.RESPONSE_BYTES));
    private long id;

    @BeforeEach
    void lead() {
        cluster.open(SELF);
        feed.attach(() -> Optional.of(cluster.replica()));
        cluster.replica().tryToLead(P);
        cluster.scheduler.advance(1_000);
    }

    private void put(String key) {
        cluster.execute(key, ++id, new Operation.Action.Put(Bytes.utf8("v" + id), "", Operation.Action.NO_TTL), false);
        cluster.scheduler.advance(10);
        ReplicaRequest<?> read =
                new ReplicaRequest.Read(P, cluster.replica().leaderBallots().get(P), List.of(Bytes.utf8(key)));
        Row row = ((ReplicaResponse.Rows) cluster.replica().handle(read).result())
                .rows()
                .get(0)
                .orElseThrow();
        feed.onChosen(P, Bytes.utf8(key), row);
    }

    private static ChangePoll poll(WatchPosition from, String prefix, long waitMillis) {
        PrefixSet keys = new PrefixSet(List.of(Bytes.utf8(prefix)));
        return new ChangePoll(
                List.of(new ChangePoll.PartitionPosition(P, from)), true, waitMillis, Optional.empty(), keys);
    }

    private ChangeBatch.PartitionChanges since(WatchPosition position) {
        ChangePoll poll = poll(position, "", 0);
        return feed.poll("gateway", poll).result().partitions().get(0);
    }

    @Test
    void shortWatchesCauseFewQueriesForExpiriesAndNoneForOlderPrefixes() {
        Bytes lasting = Bytes.utf8("config/");
        for (int job = 0; job < 100; job++) {
            PrefixSet watched = new PrefixSet(List.of(lasting, Bytes.utf8("jobs/" + job + "/")));
            feed.poll("gateway", new ChangePoll(List.of(), false, 0, Optional.of(watched), watched));
            cluster.scheduler.advance(100);
        }
        cluster.scheduler.advance(2_000);

        List<List<Bytes>> queries = cluster.storage.expiryQueries;
        assertTrue(queries.size() <= 9, queries::toString);
        assertEquals(
                1, queries.stream().filter(query -> query.contains(lasting)).count());
        assertEquals(List.of(Bytes.utf8("jobs/99/")), queries.get(queries.size() - 1));
    }

    /** The new ballot may never be promised. A position under it would then be ahead of the real leader's. */
    @Test
    void noWatchStartsDuringABallotRenewal() {
        cluster.othersAreSilent = true;
        cluster.replica()
                .activeLeader(P)
                .orElseThrow()
                .leadership()
                .reconfigure(PartitionConfig.of(2, WorkerSet.of(1, 2, 3)));
        ChangePoll first = poll(WatchPosition.NONE, "", 0);
        ChangeBatch received = feed.poll("gateway", first).result();
        assertEquals(List.of(), received.partitions());
        assertEquals(List.of(P), received.notLeading());
    }

    private static List<String> keys(ChangeBatch.PartitionChanges part) {
        return part.changes().stream()
                .map(Change::key)
                .map(key -> new String(key.array()))
                .toList();
    }

    @Test
    void aReturningWatcherGetsAllMissedChanges() {
        WatchPosition before = since(WatchPosition.NONE).to();
        put("a");
        ChangeBatch.PartitionChanges received = since(before);
        assertEquals(List.of("a"), keys(received));
        cluster.scheduler.advance(600_001);
        put("b");
        put("c");
        assertEquals(
                List.of("a", "b", "c"),
                keys(since(received.to())).stream().sorted().toList());
    }

    @Test
    void aWatcherThatWasAwayForMinutesGetsOnlyTheChanges() {
        put("a");
        WatchPosition before = since(WatchPosition.NONE).to();
        cluster.scheduler.advance(180_000);
        put("b");
        assertEquals(List.of("b"), keys(since(before)));
    }

    @Test
    void onlyAPolledKeyEndsTheWaitAndDoesSoAtOnce() {
        Future<ChangeBatch> response =
                feed.poll("gateway", poll(since(WatchPosition.NONE).to(), "own", 5_000));
        put("other");
        cluster.scheduler.advance(100);
        assertFalse(response.isComplete());
        put("own");
        cluster.scheduler.advance(0);
        assertEquals(List.of("own"), keys(response.result().partitions().get(0)));
    }

    @Test
    void otherKeysAdvanceThePositionBeforeTheBufferDropsIt() {
        Future<ChangeBatch> response =
                feed.poll("gateway", poll(since(WatchPosition.NONE).to(), "own", 5_000));
        IntStream.range(0, 10).forEach(i -> put("other" + i));
        assertEquals(List.of(), keys(response.result().partitions().get(0)));
    }

    @Test
    void atTheLimitOfScansARetrySharesItsScanAndANewPrefixMustPollAgain() {
        WatchPosition before = since(WatchPosition.NONE).to();
        IntStream.range(0, 30).forEach(i -> put("key" + i));
        assertTrue(since(before).hasGap());
        cluster.storage.hold();
        IntStream.range(0, 64).forEach(i -> feed.poll("gateway", poll(before, "key" + i, 0)));
        Future<ChangeBatch> retry = feed.poll("gateway", poll(before, "key0", 0));
        ChangePoll late = poll(before, "late", 0);
        assertEquals(ChangeBatch.EMPTY, feed.poll("gateway", late).result());

        cluster.storage.release();
        cluster.scheduler.advance(10);
        assertEquals(List.of("key0"), keys(retry.result().partitions().get(0)));
        assertEquals(1, feed.poll("gateway", late).result().partitions().size());
    }

    @Test
    void aPrefixOfSeveralPagesHasNoGapAfterOtherKeysHaveFilledTheBuffer() {
        WatchPosition before = since(WatchPosition.NONE).to();
        List<String> own = IntStream.range(10, 25).mapToObj(i -> "own" + i).toList();
        own.forEach(this::put);
        IntStream.range(0, 30).forEach(i -> put((i % 2 == 0 ? "a" : "z") + i));
        assertTrue(since(before).hasGap());
        assertEquals(
                own,
                keys(feed.poll("gateway", poll(before, "own", 0))
                        .result()
                        .partitions()
                        .get(0)));
    }

    /** A gateway may poll every few milliseconds, so responses that stay in memory add up. */
    @Test
    void anAnsweredLongPollReleasesItsResponse() {
        WeakReference<ChangeBatch> response = new WeakReference<>(answerLongPoll());
        System.gc();
        assertNull(response.get());
    }

    private ChangeBatch answerLongPoll() {
        WatchPosition before = since(WatchPosition.NONE).to();
        Future<ChangeBatch> response = feed.poll("gateway", poll(before, "", 5_000));
        put("a");
        cluster.scheduler.advance(10);
        assertEquals(List.of("a"), keys(response.result().partitions().get(0)));
        return response.result();
    }
}
