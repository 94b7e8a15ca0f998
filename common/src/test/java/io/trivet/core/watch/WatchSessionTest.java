package io.trivet.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Stamp;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** One who comes back with an id, while others are told as changes come. */
class WatchSessionTest {
    private static final Ballot OLD = Ballot.of(1, 1, 1);
    private static final Ballot NEW = Ballot.of(1, 2, 2);

    private final SlowWatchListener client = new SlowWatchListener();
    private final List<String> told = client.told;
    private final WatchSession member = new WatchSession(
            new WatchFilter(Bytes.EMPTY, false),
            client,
            Optional.of(new WatchCursor(1, 1, Map.of(0, at(OLD, 5)))),
            false);

    private static WatchPosition at(Ballot ballot, long number) {
        return new WatchPosition(ballot, number);
    }

    private static PartitionChanges part(WatchPosition from, WatchPosition to, String... keys) {
        List<Change> changes = new ArrayList<>();
        for (String key : keys) {
            Change.Metadata facts = new Change.Metadata(Stamp.NONE, 1, 0, 0, "", 0);
            changes.add(
                    new Change(Bytes.utf8(key), new Stamp(to.ballot(), 1), Change.Kind.PUT, facts, Optional.empty()));
        }
        return new PartitionChanges(0, from, to, false, changes);
    }

    /** What all are told. */
    private void follow(PartitionChanges part) {
        member.onLiveChanges(part, new WatchEvent.Changed(part.changes()));
    }

    @Test
    void whatAllAreToldMeanwhileComesWithWhatItMissed() {
        follow(part(at(OLD, 7), at(OLD, 9), "c"));
        assertEquals(List.of(), told);
        member.onMissedChanges(part(at(OLD, 5), at(OLD, 8), "a", "b"), at(OLD, 9));
        assertTrue(member.isBehind(0), "the others know more");
        member.onMissedChanges(part(at(OLD, 8), at(OLD, 9), "c"), at(OLD, 9));
        assertFalse(member.isBehind(0));
        assertEquals(List.of("a", "b", "c"), told);
    }

    @Test
    void whatItWasToldAlreadyIsNotToldAfterwards() {
        member.onMissedChanges(part(at(OLD, 5), at(OLD, 8), "a"), at(OLD, 7));
        follow(part(at(OLD, 7), at(OLD, 8), "a"));
        assertEquals(List.of("a"), told, "all others are told this later");
        follow(part(at(OLD, 8), at(OLD, 9), "b"));
        assertEquals(List.of("a", "b"), told);
    }

    @Test
    void whatItMissedIsAskedForAgainWhenThereWasNoRoom() {
        client.room = 0;
        PartitionChanges missed = part(at(OLD, 5), at(OLD, 8), "a");
        member.onMissedChanges(missed, at(OLD, 8));
        assertEquals(Map.of(0, at(OLD, 5)), member.behind().positions());
        client.room = 1;
        member.onMissedChanges(missed, at(OLD, 8));
        assertEquals(List.of("a"), told);
        assertFalse(member.isBehind(0));
    }

    /** Else it would be cut off, without an id to show for what it was told. */
    @Test
    void withoutRoomItFallsBehindUntilItIsReady() {
        member.onMissedChanges(part(at(OLD, 5), at(OLD, 8), "a"), at(OLD, 7));
        client.room = 0;
        follow(part(at(OLD, 7), at(OLD, 9), "b"));
        assertEquals(Map.of(0, at(OLD, 8)), member.behind().positions());
        client.room = 1;
        member.onMissedChanges(part(at(OLD, 8), at(OLD, 9), "b"), at(OLD, 9));
        assertFalse(member.canBeReady(), "there is no room for the id");
        member.markReady("id");
        follow(part(at(OLD, 9), at(OLD, 10), "c"));
        assertEquals(List.of("a", "b", "ready true", "c"), told);
    }

    /** The answer is that of a leader that was replaced and does not know: what came in between would be missing. */
    @Test
    void anAnswerBehindTheOthersIsNotEnough() {
        member.onMissedChanges(part(at(OLD, 5), at(OLD, 8), "a"), at(NEW, 3));
        assertTrue(member.isBehind(0));
        member.onMissedChanges(part(at(OLD, 8), at(NEW, 4), "b"), at(NEW, 3));
        assertFalse(member.isBehind(0));
        assertEquals(List.of("a", "b"), told);
    }

    @Test
    void anAnswerToAnotherQuestionIsNone() {
        member.onMissedChanges(part(at(OLD, 4), at(OLD, 9), "a"), at(OLD, 5));
        assertTrue(member.isBehind(0));
        assertEquals(List.of(), told);
    }

    @Test
    void whatIsMissingIsSaidBeforeItIsReady() {
        member.onMissedChanges(new PartitionChanges(0, at(OLD, 5), at(NEW, 1), true, List.of()), at(OLD, 6));
        member.markReady("id");
        assertEquals(List.of("reset", "ready false"), told);
    }

    @Test
    void whoHasToListNeedNotCatchUp() {
        member.requireReset();
        assertTrue(member.canBeReady());
        member.onMissedChanges(part(at(OLD, 5), at(OLD, 8), "a"), at(OLD, 7));
        assertEquals(List.of(), told);
        follow(part(at(OLD, 7), at(OLD, 9), "b"));
        assertEquals(List.of("b"), told);
    }

    /** It would be told from its old id on after all. */
    @Test
    void whoHasToListFallsBehindNoMore() {
        member.requireReset();
        client.room = 0;
        follow(part(at(OLD, 7), at(OLD, 9), "b"));
        client.room = 1;
        assertTrue(member.canBeReady());
    }

    /** Changes that come faster than it reads must not take the room for the reset. */
    @Test
    void whoCouldNotBeReadyAndHasToListIsToldNothingBefore() {
        member.requireReset();
        member.onTickWhileNotReady();
        follow(part(at(OLD, 7), at(OLD, 9), "b"));
        member.markReady("id");
        follow(part(at(OLD, 9), at(OLD, 10), "c"));
        assertEquals(List.of("reset", "ready false", "c"), told);
    }
}
