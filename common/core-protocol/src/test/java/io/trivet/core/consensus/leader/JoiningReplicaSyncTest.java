package io.trivet.core.consensus.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JoiningReplicaSyncTest {
    private static final long CHUNK_MILLIS = 20;
    private static final int KILO = 1 << 10;

    private final ManualScheduler scheduler = new ManualScheduler();
    private final JoiningReplicaSync.Throttle throttle = new JoiningReplicaSync.Throttle(
            ConsensusFixtures.isolatedEnvironment(scheduler, ConsensusSettings.DEFAULT));

    /** A sync that copies equally slow chunks until the test ends it. */
    private final class EndlessSync {
        private final Promise<Void> end = Promise.promise();
        private final List<Long> copied = new ArrayList<>();

        void start() {
            throttle.run(end::future);
            next();
        }

        private void next() {
            if (!end.future().isComplete()) {
                throttle.runChunk(1, this::copy).onComplete(resumed -> next());
            }
        }

        private Future<Void> copy() {
            Promise<Void> done = Promise.promise();
            scheduler.schedule(CHUNK_MILLIS, done::complete);
            return done.future().onSuccess(v -> copied.add(scheduler.nowMillis()));
        }
    }

    private List<EndlessSync> startSyncs(int count) {
        List<EndlessSync> all = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            EndlessSync sync = new EndlessSync();
            sync.start();
            all.add(sync);
        }
        return all;
    }

    private static int copied(List<EndlessSync> all) {
        return all.stream().mapToInt(sync -> sync.copied.size()).sum();
    }

    @Test
    void aSingleSyncDoesNotPause() {
        List<EndlessSync> alone = startSyncs(1);
        scheduler.advance(10 * CHUNK_MILLIS);
        assertEquals(10, copied(alone));
    }

    @Test
    void manySyncsShareTheRateOfOne() {
        List<EndlessSync> many = startSyncs(10);
        scheduler.advance(100 * CHUNK_MILLIS);
        assertEquals(100, copied(many));
        assertTrue(many.stream().allMatch(sync -> sync.copied.size() == 10), "each gets its share");
    }

    @Test
    void aSyncSpeedsUpWhenOthersFinish() {
        List<EndlessSync> many = startSyncs(10);
        scheduler.advance(10 * CHUNK_MILLIS);
        many.subList(1, 10).forEach(sync -> sync.end.complete());
        scheduler.advance(20 * CHUNK_MILLIS);
        assertTrue(
                many.get(0).copied.size() > 10,
                "chunks copied: " + many.get(0).copied.size());
    }

    @Test
    void aFailedSyncIsNoLongerCounted() {
        List<EndlessSync> two = startSyncs(2);
        two.get(1).end.fail("the joining replica does not respond");
        scheduler.advance(10 * CHUNK_MILLIS);
        assertEquals(10, two.get(0).copied.size());
    }

    @Test
    void pausesAreCapped() {
        throttle.run(() -> Promise.<Void>promise().future());
        throttle.run(() -> Promise.<Void>promise().future());
        Promise<Void> slow = Promise.promise();
        Future<Void> resumed = throttle.runChunk(1, slow::future);
        scheduler.advance(60_000);
        slow.complete();
        assertFalse(resumed.isComplete());
        scheduler.advance(2_000);
        assertTrue(resumed.succeeded());
    }

    @Test
    void aChunkWaitsWhileTooManyBytesAreInFlight() {
        Promise<Void> large = Promise.promise();
        throttle.run(() -> Promise.<Void>promise().future());
        throttle.runChunk(4 << 20, large::future);
        Future<Void> next = throttle.runChunk(1, Future::succeededFuture);
        scheduler.advance(1_000);
        assertFalse(next.isComplete());
        large.complete();
        scheduler.advance(1_000);
        assertTrue(next.succeeded());
    }

    private static List<Integer> chunks(int... sizes) {
        List<RowSummary> page = IntStream.range(0, sizes.length)
                .mapToObj(i ->
                        new RowSummary(Bytes.utf8("k" + i), new RowStamp(Ballot.of(0, 1, 1), i), false, 0, 0, sizes[i]))
                .toList();
        List<List<Bytes>> chunks = JoiningReplicaSync.splitIntoChunks(page);
        List<Bytes> all = chunks.stream().flatMap(List::stream).toList();
        assertEquals(page.stream().map(RowSummary::key).toList(), all, "in order, and nothing is left out");
        return chunks.stream().map(List::size).toList();
    }

    @Test
    void smallRowsShareAChunk() {
        assertEquals(
                List.of(256), chunks(IntStream.generate(() -> 100).limit(256).toArray()));
        assertEquals(List.of(3), chunks(0, 0, 256 * KILO));
    }

    @Test
    void largeRowsGetTheirOwnChunk() {
        assertEquals(List.of(1, 1, 2), chunks(1024 * KILO, 200 * KILO, 100 * KILO, 156 * KILO));
        assertEquals(List.of(1, 1), chunks(1024 * KILO, 0));
    }

    @Test
    void anEmptyPageHasNoChunks() {
        assertEquals(List.of(), chunks());
    }
}
