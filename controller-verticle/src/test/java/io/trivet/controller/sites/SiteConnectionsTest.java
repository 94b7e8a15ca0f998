package io.trivet.controller.sites;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.link.LinkCodec;
import io.trivet.core.link.LinkException;
import io.trivet.core.link.PullCursor;
import io.trivet.core.link.PullPage;
import io.trivet.core.link.PullResponder;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.SiteCodec;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.VectorClock;
import io.trivet.core.sharing.Version;
import io.trivet.core.topology.ClusterMap;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Decodes the largest responses of a real site, and those of a hostile one. */
final class SiteConnectionsTest {
    private static final SiteId US = new SiteId("us", 1);
    /** A source ends a page at 64 KiB and a response at 1 MiB. It counts at least 129 bytes for a row. */
    private static final int FULL_PAGE = 509;

    private static final int FULL_RESPONSE = 17;

    private static VectorClock clock(int sites) {
        SortedMap<SiteId, Long> counts = new TreeMap<>();
        for (int joinedIn = 1; joinedIn <= sites; joinedIn++) {
            counts.put(new SiteId("us", joinedIn), 1L);
        }
        return new VectorClock(counts);
    }

    private static Version version(long expiresAt, String type) {
        return new Version(US, 1, 1, expiresAt, new KeyState.Content.Value(Bytes.EMPTY, type));
    }

    private static SharedRow row(Version... versions) {
        return new SharedRow(clock(1), VectorClock.NONE, List.of(versions));
    }

    private static PullResponder.Response response(int pages, int rowsPerPage, SharedRow row) {
        Map<Bytes, SharedRow> rows = new TreeMap<>();
        for (int i = 0; i < rowsPerPage; i++) {
            rows.put(Bytes.utf8("k" + i), row);
        }
        SortedMap<Integer, PullPage> all = new TreeMap<>();
        for (int partition = 0; partition < pages; partition++) {
            all.put(partition, new PullPage(rows, PullCursor.START, true));
        }
        return new PullResponder.Response(1, Collections.nCopies(pages, Ballot.NONE), pages, all, Optional.empty());
    }

    private static PullResponder.Response receive(PullResponder.Response sent) {
        return SiteConnections.decode(SiteCodec.encode(sent, LinkCodec.PULLED));
    }

    @Test
    void acceptsAFullResponseAndTheHighestNumberOfPartitions() {
        PullResponder.Response full = response(FULL_RESPONSE, FULL_PAGE, row(version(KeyState.NEVER, "text/plain")));
        PullResponder.Response idle = response(ClusterMap.MAX_PARTITIONS, 0, SharedRow.NONE);

        assertEquals(full, receive(full));
        assertEquals(idle, receive(idle));
    }

    @Test
    void leavesPagesForTheNextPullIfTheirClocksAreLarge() {
        PullResponder.Response sent =
                response(FULL_RESPONSE, FULL_PAGE, new SharedRow(clock(40), clock(40), List.of()));

        assertEquals(sent.pages().headMap(2), receive(sent).pages());
    }

    @Test
    void refusesTooManyRowsOrBallotsWhileItReads() {
        List<Ballot> ballots = Collections.nCopies(ClusterMap.MAX_PARTITIONS + 1, Ballot.NONE);
        for (PullResponder.Response sent : List.of(
                response(1, 100_001, SharedRow.NONE),
                response(1, 200, new SharedRow(clock(1_000), VectorClock.NONE, List.of())),
                new PullResponder.Response(1, ballots, 1, new TreeMap<>(), Optional.empty()))) {
            assertThrows(IllegalArgumentException.class, () -> receive(sent));
        }
    }

    @Test
    void refusesARowThatNoSiteCanHave() {
        VectorClock longName = VectorClock.NONE.raise(new SiteId("x".repeat(33), 1), 1);
        for (SharedRow row : List.of(
                new SharedRow(clock(1_001), VectorClock.NONE, List.of()),
                new SharedRow(VectorClock.NONE, longName, List.of()),
                new SharedRow(clock(1), VectorClock.NONE, Collections.nCopies(129, version(1, "a/b"))))) {
            LinkException refusal = assertThrows(LinkException.class, () -> receive(response(1, 1, row)));
            assertTrue(refusal.getMessage().contains("'k0'"), refusal::getMessage);
        }
    }

    @Test
    void mendsAnExpiryAndATypeThatARestoreWouldReject() {
        long last = Instant.parse("9999-12-31T23:59:58.999Z").toEpochMilli();

        assertEquals(
                response(1, 1, row(version(last, "application/octet-stream"))),
                receive(response(1, 1, row(version(Long.MAX_VALUE - 1, "no type")))));
    }
}
