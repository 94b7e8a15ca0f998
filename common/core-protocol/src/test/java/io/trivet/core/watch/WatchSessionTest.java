package io.trivet.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.RowStamp;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a watcher that resumes from a cursor while the live stream continues. */
class WatchSessionTest {
    private static final Ballot OLD = Ballot.of(1, 1, 1);
    private static final Ballot NEW = Ballot.of(1, 2, 2);

    private final SlowWatchListener client = new SlowWatchListener();
    private final List<String> events = client.events;
    private final WatchSession session = new WatchSession(
            new WatchFilter(Bytes.EMPTY, false),
            new WatchScope(0, 1),
            client,
            Optional.of(new WatchCursor(1, 1, Map.of(0, at(OLD, 5)))),
            false);

    private static WatchPosition at(Ballot ballot, long number) {
        return new WatchPosition(ballot, number);
    }

    private static PartitionChanges changes(WatchPosition from, WatchPosition to, String... keys) {
        List<Change> changes = new ArrayList<>();
        for (String key : keys) {
            KeyMetadata metadata = new KeyMetadata(RowStamp.NONE, 1, 0, 0, "", 0, 1);
            changes.add(new Change(
                    Bytes.utf8(key), new RowStamp(to.ballot(), 1), Change.Kind.PUT, metadata, Optional.empty()));
        }
        return new PartitionChanges(0, from, to, false, changes);
    }

    private void deliverLive(PartitionChanges live) {
        session.onLiveChanges(live, new WatchEvent.Changed(live.changes(), live));
    }

    @Test
    void liveChangesArriveByCatchUpWhileBehind() {
        deliverLive(changes(at(OLD, 7), at(OLD, 9), "c"));
        assertEquals(List.of(), events);
        session.onMissedChanges(changes(at(OLD, 5), at(OLD, 8), "a", "b"), at(OLD, 9));
        assertTrue(session.isBehind(0), "the live stream is further ahead");
        session.onMissedChanges(changes(at(OLD, 8), at(OLD, 9), "c"), at(OLD, 9));
        assertFalse(session.isBehind(0));
        assertEquals(List.of("a", "b", "c"), events);
    }

    @Test
    void skipsLiveChangesThatCatchUpHasDelivered() {
        session.onMissedChanges(changes(at(OLD, 5), at(OLD, 8), "a"), at(OLD, 7));
        deliverLive(changes(at(OLD, 7), at(OLD, 8), "a"));
        assertEquals(List.of("a"), events, "the live stream repeats this change");
        deliverLive(changes(at(OLD, 8), at(OLD, 9), "b"));
        assertEquals(List.of("a", "b"), events);
    }

    @Test
    void pollsAgainIfTheClientWasNotWritable() {
        client.room = 0;
        PartitionChanges missed = changes(at(OLD, 5), at(OLD, 8), "a");
        session.onMissedChanges(missed, at(OLD, 8));
        assertEquals(List.of(new ChangePoll.PartitionPosition(0, at(OLD, 5))), session.positionsToPoll());
        client.room = 1;
        session.onMissedChanges(missed, at(OLD, 8));
        assertEquals(List.of("a"), events);
        assertFalse(session.isBehind(0));
    }

    /** Otherwise it would be disconnected without an event id for the changes that it has received. */
    @Test
    void anUnwritableWatcherFallsBehindOnlyUntilItIsReady() {
        session.onMissedChanges(changes(at(OLD, 5), at(OLD, 8), "a"), at(OLD, 7));
        client.room = 0;
        deliverLive(changes(at(OLD, 7), at(OLD, 9), "b"));
        assertEquals(List.of(new ChangePoll.PartitionPosition(0, at(OLD, 8))), session.positionsToPoll());
        client.room = 1;
        session.onMissedChanges(changes(at(OLD, 8), at(OLD, 9), "b"), at(OLD, 9));
        assertFalse(session.canBeReady(), "the client is not writable");
        session.markReady("id");
        deliverLive(changes(at(OLD, 9), at(OLD, 10), "c"));
        assertEquals(List.of("a", "b", "ready true", "c"), events);
    }

    /** The response comes from a replaced leader. Joining the live stream now would leave a gap. */
    @Test
    void staysBehindUntilItReachesTheLiveStream() {
        session.onMissedChanges(changes(at(OLD, 5), at(OLD, 8), "a"), at(NEW, 3));
        assertTrue(session.isBehind(0));
        session.onMissedChanges(changes(at(OLD, 8), at(NEW, 4), "b"), at(NEW, 3));
        assertFalse(session.isBehind(0));
        assertEquals(List.of("a", "b"), events);
    }

    @Test
    void ignoresAResponseForAnotherPosition() {
        session.onMissedChanges(changes(at(OLD, 4), at(OLD, 9), "a"), at(OLD, 5));
        assertTrue(session.isBehind(0));
        assertEquals(List.of(), events);
    }

    @Test
    void sendsAResetBeforeReadyAfterAGap() {
        session.onMissedChanges(new PartitionChanges(0, at(OLD, 5), at(NEW, 1), true, List.of()), at(OLD, 6));
        session.markReady("id");
        assertEquals(List.of("reset", "ready false"), events);
    }

    @Test
    void aPendingResetEndsCatchUp() {
        session.requireReset();
        assertTrue(session.canBeReady());
        session.onMissedChanges(changes(at(OLD, 5), at(OLD, 8), "a"), at(OLD, 7));
        assertEquals(List.of(), events);
        deliverLive(changes(at(OLD, 7), at(OLD, 9), "b"));
        assertEquals(List.of("b"), events);
    }

    /** Otherwise it would start catching up again. */
    @Test
    void aWatcherWithAPendingResetDoesNotFallBehind() {
        session.requireReset();
        client.room = 0;
        deliverLive(changes(at(OLD, 7), at(OLD, 9), "b"));
        client.room = 1;
        assertTrue(session.canBeReady());
    }

    /** A fast live stream must not keep the reset from being sent. */
    @Test
    void aSlowWatcherWithAPendingResetIsMutedUntilReady() {
        session.requireReset();
        session.onTickWhileNotLive();
        deliverLive(changes(at(OLD, 7), at(OLD, 9), "b"));
        session.markReady("id");
        deliverLive(changes(at(OLD, 9), at(OLD, 10), "c"));
        assertEquals(List.of("reset", "ready false", "c"), events);
    }
}
