package io.trivet.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.RowStamp;
import io.trivet.core.limit.LimitRegistry;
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
    private static final WatchFeed.Limits THREE = new WatchFeed.Limits(3, PLENTY, 0, WatchFeed.Limits.RESPONSE_BYTES);

    private final ChangeBuffer buffer = new ChangeBuffer(LimitRegistry.unread(), THREE, OWN, 10);

    private static Change change(String key, Ballot ballot, long step) {
        RowStamp stamp = new RowStamp(ballot, step);
        return new Change(
                Bytes.utf8(key), stamp, Change.Kind.PUT, new KeyMetadata(stamp, 1, 0, 0, "", 0, 1), Optional.empty());
    }

    private static WatchPosition at(long sequence) {
        return new WatchPosition(OWN, sequence);
    }

    private void add(long sequence, String key) {
        buffer.add(change(key, OWN, sequence));
    }

    private Lookup since(WatchPosition position) {
        return buffer.changesSince(position, PrefixSet.ALL, PLENTY);
    }

    private void assertChanges(WatchPosition since, WatchPosition to, String... keys) {
        Lookup.Available available = assertInstanceOf(Lookup.Available.class, since(since));
        assertEquals(
                List.of(keys),
                available.changes().stream().map(each -> each.key().text()).toList());
        assertEquals(to, available.to());
    }

    @Test
    void aFirstPollStartsAtThePresent() {
        add(11, "a");
        assertChanges(WatchPosition.NONE, at(11));
    }

    @Test
    void returnsLaterChangesInOrder() {
        add(11, "a");
        add(12, "b");
        add(13, "c");
        assertChanges(at(10), at(13), "a", "b", "c");
        assertChanges(at(12), at(13), "c");
        assertChanges(at(13), at(13));
    }

    @Test
    void keepsOneChangePerKey() {
        for (int sequence = 11; sequence < 100; sequence++) {
            add(sequence, "a");
        }
        assertChanges(at(10), at(99), "a");
    }

    @Test
    void evictedChangesNeedAScan() {
        add(11, "a");
        add(12, "b");
        add(13, "c");
        add(14, "d");
        assertInstanceOf(Lookup.NeedsScan.class, since(at(10)));
        assertChanges(at(11), at(14), "b", "c", "d");
        assertInstanceOf(Lookup.NeedsScan.class, since(at(9)), "before the buffer was created");
        assertInstanceOf(Lookup.NeedsScan.class, since(at(15)), "a position that was never issued");
    }

    @Test
    void scannedChangesPrecedeBufferedChanges() {
        add(11, "a");
        WatchPosition earlier = new WatchPosition(EARLIER, 77);
        assertInstanceOf(Lookup.NeedsScan.class, since(earlier));
        buffer.addScanned(EARLIER, 11, List.of(change("a", EARLIER, 3), change("b", EARLIER, 4)));
        assertChanges(earlier, at(11), "b", "a");
        assertChanges(at(10), at(11), "a");
        assertInstanceOf(
                Lookup.NeedsScan.class, since(new WatchPosition(Ballot.of(1, 0, 9), 1)), "older than the scan");
    }

    @Test
    void filtersScannedChangesByBallot() {
        Ballot between = Ballot.of(1, 3, 1);
        buffer.addScanned(EARLIER, 10, List.of(change("a", EARLIER, 3), change("b", between, 4)));
        assertChanges(new WatchPosition(between, 1), at(10), "b");
    }

    @Test
    void anOversizedScanIsAGap() {
        WatchPosition earlier = new WatchPosition(EARLIER, 77);
        buffer.addScanned(
                EARLIER,
                10,
                List.of(
                        change("a", EARLIER, 1),
                        change("b", EARLIER, 1),
                        change("c", EARLIER, 1),
                        change("d", EARLIER, 1)));
        assertEquals(new Lookup.Gap(at(10)), since(earlier));
        add(11, "e");
        assertChanges(at(10), at(11), "e");
    }

    /** The evicted key may have been written after the scan had passed it. */
    @Test
    void anEvictionDuringAScanIsAGap() {
        WatchPosition earlier = new WatchPosition(EARLIER, 77);
        List.of(11, 12, 13, 14).forEach(sequence -> add(sequence, "key" + sequence));
        buffer.addScanned(EARLIER, 10, List.of());
        assertEquals(new Lookup.Gap(at(14)), since(earlier));
        add(15, "key15");
        buffer.addScanned(EARLIER, 15, List.of());
        assertChanges(earlier, at(15), "key13", "key14", "key15");
    }

    @Test
    void changesSinceTheStartOfAScanReplaceItsRows() {
        add(11, "a");
        List<Change> scanned = List.of(change("a", EARLIER, 1), change("b", EARLIER, 1));
        Lookup.Available updated = buffer.update(scanned, at(10), PrefixSet.ALL);
        assertEquals(List.of(change("a", OWN, 11), change("b", EARLIER, 1)), updated.changes());
    }

    @Test
    void survivesABallotRenewal() {
        add(11, "a");
        buffer.onBallotRenewed(NEXT);
        buffer.add(change("b", NEXT, 1));
        assertChanges(at(10), new WatchPosition(NEXT, 12), "a", "b");
        assertChanges(new WatchPosition(NEXT, 11), new WatchPosition(NEXT, 12), "b");
    }

    @Test
    void recognizesAPositionFromANewerLeader() {
        assertEquals(new Lookup.NewerLeader(), since(new WatchPosition(LATER, 1)));
    }

    @Test
    void limitsTheResponseSize() {
        add(11, "a");
        add(12, "b");
        Lookup.Available first =
                assertInstanceOf(Lookup.Available.class, buffer.changesSince(at(10), PrefixSet.ALL, 1));
        assertEquals(1, first.changes().size());
        assertChanges(first.to(), at(12), "b");
    }

    @Test
    void evictsBySize() {
        ChangeBuffer small = new ChangeBuffer(
                LimitRegistry.unread(), new WatchFeed.Limits(100, 200, 0, WatchFeed.Limits.RESPONSE_BYTES), OWN, 10);
        for (int sequence = 11; sequence < 50; sequence++) {
            small.add(change("key" + sequence, OWN, sequence));
        }
        assertInstanceOf(Lookup.NeedsScan.class, small.changesSince(at(10), PrefixSet.ALL, PLENTY));
        assertInstanceOf(Lookup.Available.class, small.changesSince(at(48), PrefixSet.ALL, PLENTY));
    }
}
