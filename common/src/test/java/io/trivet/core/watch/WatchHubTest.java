package io.trivet.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WatchHubTest {
    private static final WatchFilter KEYS = new WatchFilter(Bytes.EMPTY, false);
    private static final WatchFilter VALUES = new WatchFilter(Bytes.EMPTY, true);

    private final ManualScheduler timing = new ManualScheduler();
    private final FakeChangeSource lane = new FakeChangeSource(timing);
    private final WatchHub hub = new WatchHub(lane, timing, new WatchHub.Settings(1_000, 10_000));

    /** Some time after it has begun to watch. */
    private SlowWatchListener watching(WatchFilter wanted) {
        SlowWatchListener client = new SlowWatchListener();
        hub.watch(wanted, Optional.empty(), client).orElseThrow();
        timing.advance(500);
        return client;
    }

    private SlowWatchListener backWith(String id) {
        SlowWatchListener client = new SlowWatchListener();
        hub.watch(KEYS, WatchCursorCodec.decode(id, FakeChangeSource.PARTITIONS), client)
                .orElseThrow();
        return client;
    }

    /** Each second four partitions change, and it reads of one. */
    private void overwhelm(SlowWatchListener client, int seconds) {
        for (int second = 0; second < seconds; second++) {
            for (int partition = 0; partition < 4; partition++) {
                lane.change(partition, "k" + partition);
            }
            client.room = 1;
            timing.advance(1_000);
        }
    }

    @Test
    void whoComesBackIsToldNoFasterThanItReads() {
        String id = watching(KEYS).id;
        for (int partition = 0; partition < 4; partition++) {
            lane.change(partition, "k" + partition);
        }
        SlowWatchListener back = backWith(id);
        back.room = 0;
        for (int read = 0; read < 5; read++) {
            timing.advance(300);
            assertEquals(read, back.told.size());
            back.room = 1;
        }
        timing.advance(300);
        assertEquals(List.of("k0", "k1", "k2", "k3", "ready true"), back.told);
    }

    @Test
    void whoHasLeftWaitsForNothingMore() {
        WatchHub.Subscription gone =
                hub.watch(KEYS, Optional.empty(), new SlowWatchListener()).orElseThrow();
        gone.cancel();
        Future<Void> covered = gone.whenCovered(Bytes.utf8("a"));
        watching(KEYS);
        assertFalse(covered.isComplete());
    }

    @Test
    void whoCannotCatchUpKeepsNobodyElseFromIt() {
        String id = watching(KEYS).id;
        lane.unverified = 0;
        lane.change(0, "a");
        lane.change(1, "b");
        for (int i = 0; i < 40; i++) {
            backWith(id);
        }
        SlowWatchListener last = backWith(id);
        timing.advance(1_000);
        assertEquals(List.of("b"), last.told);
    }

    @Test
    void whoReadsTooSlowlyIsToldOfEachPartitionInItsTurn() {
        SlowWatchListener back = backWith(watching(KEYS).id);
        overwhelm(back, 4);
        assertEquals(Set.of("k0", "k1", "k2", "k3"), Set.copyOf(back.told));
    }

    /** Then it has an id, and may be cut off like others. */
    @Test
    void whoReadsTooSlowlyIsReadyAfterAMinute() {
        SlowWatchListener back = backWith(watching(KEYS).id);
        overwhelm(back, 59);
        assertFalse(back.told.contains("reset"));
        overwhelm(back, 2);
        assertTrue(back.told.containsAll(List.of("reset", "ready false")));
    }

    @Test
    void aQuestionNamesFewPartitions() {
        String id = watching(KEYS).id;
        for (int partition = 0; partition < FakeChangeSource.PARTITIONS; partition++) {
            lane.change(partition, "k" + partition);
        }
        SlowWatchListener back = backWith(id);
        timing.advance(300);
        assertEquals(List.of(16, 4), lane.asked);
        assertEquals(FakeChangeSource.PARTITIONS + 1, back.told.size(), "all changes, and that it is ready");
    }

    @Test
    void allMayComeBackAtOnce() {
        String id = watching(KEYS).id;
        lane.change(0, "a");
        List<SlowWatchListener> all =
                Stream.generate(() -> backWith(id)).limit(500).toList();
        timing.advance(300);
        assertTrue(all.stream().allMatch(back -> back.told.equals(List.of("a", "ready true"))));
    }

    @Test
    void whatCannotBeToldYetIsAskedForOnceInATurn() {
        String id = watching(KEYS).id;
        lane.unverified = 0;
        lane.change(0, "a");
        backWith(id);
        timing.advance(1_000);
        assertEquals(10, lane.asked.size());
        for (int i = 0; i < 100; i++) {
            backWith(id);
        }
        timing.advance(1_000);
        assertTrue(lane.asked.size() <= 10 + 10 * 16, "however many would know: " + lane.asked.size());
    }

    @Test
    void aLaneThatDoesNotAnswerHoldsUpNoOther() {
        String id = watching(KEYS).id;
        lane.change(0, "a");
        lane.change(1, "b");
        lane.frozen = 0;
        SlowWatchListener back = backWith(id);
        timing.advance(300);
        assertEquals(List.of("b"), back.told);
    }

    @Test
    void whatAnOperatorGaveUpIsMissing() {
        SlowWatchListener client = watching(KEYS);
        lane.map = lane.map.nextVersion().markRecovered().build();
        timing.advance(1_500);
        assertEquals(List.of("ready false", "reset"), client.told);
        SlowWatchListener back = backWith(client.id);
        timing.advance(500);
        assertEquals(List.of("reset", "ready false"), back.told, "its id is from before");
    }

    /** A long poll does: its key may be one of those that have changed, and whoever is ready is told by a reset. */
    @Test
    void whoIsNotReadyIsToldThatChangesAreMissing() {
        lane.withoutLeader = 3;
        SlowWatchListener client = watching(KEYS);
        lane.forget();
        timing.advance(1_500);
        assertEquals(List.of("missing"), client.told);
        lane.withoutLeader = FakeChangeSource.NO_PARTITION;
        timing.advance(500);
        assertEquals(List.of("missing", "reset", "ready false"), client.told);
    }

    /** The question that was asked for others, who want none, is still under way. */
    @Test
    void theFirstWhoWantsValuesGetsAllOfThem() {
        SlowWatchListener other = watching(KEYS);
        SlowWatchListener client = watching(VALUES);
        lane.change(0, "a");
        timing.advance(100);
        assertEquals(List.of("ready false", "a=A"), client.told);
        assertEquals(List.of("ready false", "a"), other.told);
    }
}
