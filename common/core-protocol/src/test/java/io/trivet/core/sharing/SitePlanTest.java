package io.trivet.core.sharing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SitePlanTest {
    private static final Map<String, String> CLUSTERS = Map.of("eu", "1", "us", "2");
    private static final Optional<String> NO_HOME = Optional.empty();
    private static final SitePlan FIRST = SitePlan.NONE.next(CLUSTERS, homes("eu"));

    private static Map<String, Optional<String>> homes(String home) {
        return Map.of("locks/", Optional.of(home), "profiles/", NO_HOME);
    }

    private static SitePlan.Prefix locks(SitePlan plan) {
        return plan.prefixOf(Bytes.utf8("locks/a")).orElseThrow();
    }

    private static void assertRefused(
            String reason, Map<String, String> clusters, Map<String, Optional<String>> homes) {
        String message = assertThrows(IllegalArgumentException.class, () -> FIRST.next(clusters, homes))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void aWrongPlanIsRefusedWithItsReason() {
        assertRefused("1 to 5 sites", Map.of(), Map.of());
        assertRefused("the same cluster", Map.of("eu", "1", "us", "1"), Map.of());
        assertRefused("is not valid", Map.of("E U", "3"), Map.of());
        assertRefused("cannot change its name", Map.of("europe", "1"), Map.of());
        assertRefused("is not a site", CLUSTERS, homes("asia"));
        assertRefused("contains the prefix", CLUSTERS, Map.of("a", NO_HOME, "a/b", NO_HOME));
        assertRefused("cannot get or lose a home", CLUSTERS, Map.of("locks/", NO_HOME));
    }

    @Test
    void aMovedHomeKeepsItsPrefix() {
        SitePlan moved = FIRST.next(CLUSTERS, homes("us"));

        assertEquals(new SitePlan.Prefix(Bytes.utf8("locks/"), Optional.of(new SiteId("us", 1)), 1, 2), locks(moved));
        assertFalse(moved.hasPrefixAfter(1));
    }

    @Test
    void aRestoredHomeIsAnotherSiteAndAnotherHome() {
        SitePlan restored = FIRST.next(Map.of("eu", "3", "us", "2"), homes("eu"));

        assertEquals(Optional.of(new SiteId("eu", 2)), restored.siteOf("3"));
        assertEquals(2, locks(restored).homeSince());
        assertTrue(restored.hasRemoved(new SiteId("eu", 1)));
        assertFalse(FIRST.hasRemoved(new SiteId("eu", 2)));
    }

    @Test
    void theEmptyPrefixSharesNoRecordsOfTheSite() {
        SitePlan all = SitePlan.NONE.next(CLUSTERS, Map.of("", NO_HOME));

        assertTrue(all.prefixOf(Bytes.utf8("any")).isPresent());
        assertEquals(Optional.empty(), all.prefixOf(PartitionMetadata.KEY));
        assertEquals(Optional.empty(), all.prefixOf(SitePlan.RESERVED.successor()));
    }

    @Test
    void aScanSkipsTheKeysBetweenThePrefixes() {
        assertEquals(Optional.of(Bytes.utf8("locks/x")), FIRST.nextSharedFrom(Bytes.utf8("locks/x")));
        assertEquals(Optional.of(Bytes.utf8("profiles/")), FIRST.nextSharedFrom(Bytes.utf8("m")));
        assertEquals(Optional.empty(), FIRST.nextSharedFrom(Bytes.utf8("q")));
    }

    @Test
    void twoPlansWithOneVersionDiffer() {
        assertEquals(FIRST, SiteCodec.decode(SiteCodec.encode(FIRST, SiteCodec.PLAN), SiteCodec.PLAN));
        assertNotEquals(FIRST.hash(), SitePlan.NONE.next(CLUSTERS, homes("us")).hash());
    }

    @Test
    void onlyKeysWithAHomeInheritItsFencingNumbers() {
        Bytes lock = Bytes.utf8("locks/a");
        SiteId self = new SiteId("eu", 1);
        long number = SharedKeyRules.FIRST_HOME_NUMBER + 7;
        Row tombstone = new Row(RowStamp.NONE, KeyState.absent(number, OperationId.NONE));
        PartitionMetadata purged = PartitionSharing.install(Optional.empty(), FIRST, self, Ballot.NONE)
                .covering(PartitionMetadata.NONE, lock, tombstone);
        Optional<PartitionSharing> sharing = new SharingCache().of(purged);

        assertEquals(number, sharing.orElseThrow().inheritedBy(lock, purged).fencingNumber());
        assertEquals(
                0,
                sharing.orElseThrow().inheritedBy(Bytes.utf8("other"), purged).fencingNumber());
        PartitionSharing moved =
                PartitionSharing.install(sharing, FIRST.next(CLUSTERS, homes("us")), self, Ballot.NONE);
        assertEquals(0, moved.storeIn(purged, sharing).fencingNumber());
        PartitionSharing removed = PartitionSharing.install(sharing, FIRST.next(CLUSTERS, Map.of()), self, Ballot.NONE);
        assertEquals(number, removed.storeIn(purged, sharing).fencingNumber());
    }
}
