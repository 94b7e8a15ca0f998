package io.trivet.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Stamp;
import io.trivet.core.watch.Change.Metadata;
import io.trivet.core.watch.ChangeBuffer.Lookup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChangeBufferTest {
    private static final Ballot EARLIER = Ballot.of(1, 1, 1);
    private static final Ballot OWN = Ballot.of(1, 5, 2);
    private static final Ballot NEXT = Ballot.of(2, 1, 2);
    private static final Ballot LATER = Ballot.of(3, 1, 3);
    private static final int PLENTY = 1 << 20;
    private static final ChangeFeed.Limits THREE = new ChangeFeed.Limits(3, PLENTY, 0);

    private final ChangeBuffer ring = new ChangeBuffer(THREE, OWN, 10);

    private static Change change(String key, Ballot ballot, long step) {
        Stamp stamp = new Stamp(ballot, step);
        return new Change(
                Bytes.utf8(key), stamp, Change.Kind.PUT, new Metadata(stamp, 1, 0, 0, "", 0), Optional.empty());
    }

    private static WatchPosition at(long number) {
        return new WatchPosition(OWN, number);
    }

    private void note(long number, String key) {
        ring.add(number, change(key, OWN, number));
    }

    private Lookup since(WatchPosition position) {
        return ring.changesSince(position, PLENTY);
    }

    private void assertTold(WatchPosition since, WatchPosition to, String... keys) {
        Lookup.Available told = assertInstanceOf(Lookup.Available.class, since(since));
        assertEquals(
                List.of(keys),
                told.changes().stream().map(each -> each.key().text()).toList());
        assertEquals(to, told.to());
    }

    @Test
    void whoeverAsksFirstBeginsHere() {
        note(11, "a");
        assertTold(WatchPosition.NONE, at(11));
    }

    @Test
    void itTellsWhatWasNotedSinceInItsOrder() {
        note(11, "a");
        note(12, "b");
        note(13, "c");
        assertTold(at(10), at(13), "a", "b", "c");
        assertTold(at(12), at(13), "c");
        assertTold(at(13), at(13));
    }

    @Test
    void aKeyThatChangesAgainTakesOnePlace() {
        for (int number = 11; number < 100; number++) {
            note(number, "a");
        }
        assertTold(at(10), at(99), "a");
    }

    @Test
    void whatWasForgottenHasToBeSearchedFor() {
        note(11, "a");
        note(12, "b");
        note(13, "c");
        note(14, "d");
        assertInstanceOf(Lookup.NeedsScan.class, since(at(10)));
        assertTold(at(11), at(14), "b", "c", "d");
        assertInstanceOf(Lookup.NeedsScan.class, since(at(9)), "it was not there yet");
        assertInstanceOf(Lookup.NeedsScan.class, since(at(15)), "it has told nobody that");
    }

    @Test
    void whatIsFoundStandsBeforeWhatWasNoted() {
        note(11, "a");
        WatchPosition earlier = new WatchPosition(EARLIER, 77);
        assertInstanceOf(Lookup.NeedsScan.class, since(earlier));
        ring.addScanned(EARLIER, 11, List.of(change("a", EARLIER, 3), change("b", EARLIER, 4)));
        assertTold(earlier, at(11), "b", "a");
        assertTold(at(10), at(11), "a");
        assertInstanceOf(
                Lookup.NeedsScan.class, since(new WatchPosition(Ballot.of(1, 0, 9), 1)), "that is further back");
    }

    @Test
    void whatIsFoundIsToldByItsBallot() {
        Ballot between = Ballot.of(1, 3, 1);
        ring.addScanned(EARLIER, 10, List.of(change("a", EARLIER, 3), change("b", between, 4)));
        assertTold(new WatchPosition(between, 1), at(10), "b");
    }

    @Test
    void tooMuchCannotBeTold() {
        WatchPosition earlier = new WatchPosition(EARLIER, 77);
        ring.addScanned(
                EARLIER,
                10,
                List.of(
                        change("a", EARLIER, 1),
                        change("b", EARLIER, 1),
                        change("c", EARLIER, 1),
                        change("d", EARLIER, 1)));
        assertEquals(new Lookup.Gap(at(10)), since(earlier));
        note(11, "e");
        assertTold(at(10), at(11), "e");
    }

    /** One of them may have been written after its place was looked at. */
    @Test
    void whatIsForgottenDuringASearchCannotBeTold() {
        WatchPosition earlier = new WatchPosition(EARLIER, 77);
        List.of(11, 12, 13, 14).forEach(number -> note(number, "key" + number));
        ring.addScanned(EARLIER, 10, List.of());
        assertEquals(new Lookup.Gap(at(14)), since(earlier));
        note(15, "key15");
        ring.addScanned(EARLIER, 15, List.of());
        assertTold(earlier, at(15), "key13", "key14", "key15");
    }

    @Test
    void itGoesOnUnderAnotherBallot() {
        note(11, "a");
        ring.onBallotRenewed(NEXT);
        ring.add(12, change("b", NEXT, 1));
        assertTold(at(10), new WatchPosition(NEXT, 12), "a", "b");
        assertTold(new WatchPosition(NEXT, 11), new WatchPosition(NEXT, 12), "b");
    }

    @Test
    void whoHasHeardOfALaterLeaderIsWrongHere() {
        assertEquals(new Lookup.NewerLeader(), since(new WatchPosition(LATER, 1)));
    }

    @Test
    void anAnswerHasItsBounds() {
        note(11, "a");
        note(12, "b");
        Lookup.Available first = assertInstanceOf(Lookup.Available.class, ring.changesSince(at(10), 1));
        assertEquals(1, first.changes().size());
        assertTold(first.to(), at(12), "b");
    }

    @Test
    void itsBytesAreBounded() {
        ChangeBuffer small = new ChangeBuffer(new ChangeFeed.Limits(100, 200, 0), OWN, 10);
        for (int number = 11; number < 50; number++) {
            small.add(number, change("key" + number, OWN, number));
        }
        assertInstanceOf(Lookup.NeedsScan.class, small.changesSince(at(10), PLENTY));
        assertInstanceOf(Lookup.Available.class, small.changesSince(at(48), PLENTY));
    }
}
