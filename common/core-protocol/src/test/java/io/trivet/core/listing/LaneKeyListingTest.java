package io.trivet.core.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowStamp;
import io.vertx.core.Future;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how a page from the database is corrected with the leader's rows. */
final class LaneKeyListingTest {

    private static final long NOW = 1_000;

    private static ListedKey item(String key, String value, long expiresAt) {
        KeyMetadata metadata = new KeyMetadata(RowStamp.NONE, 1, expiresAt, 0, "text/plain", value.length(), 0);
        return new ListedKey(Bytes.utf8(key), metadata, Optional.of(Bytes.utf8(value)), Bytes.EMPTY, 0);
    }

    private static ListedKey item(String key, String value) {
        return item(key, value, KeyState.NEVER);
    }

    private static NavigableSet<Bytes> keys(String... keys) {
        return Stream.of(keys).map(Bytes::utf8).collect(Collectors.toCollection(() -> new TreeSet<>(Bytes::compareTo)));
    }

    private static ListPage page(boolean hasMore, ListedKey... items) {
        return new ListPage(List.of(items), hasMore);
    }

    private static ListPage correct(ListPage stored, NavigableSet<Bytes> dirty, ListedKey... chosen) {
        return LaneKeyListing.correct(
                        stored,
                        dirty,
                        NOW,
                        key -> Future.succeededFuture(Stream.of(chosen)
                                .filter(item -> item.key().equals(key))
                                .findAny()))
                .result();
    }

    @Test
    void trustsTheDatabaseOnlyForCleanKeys() {
        ListPage stored = page(false, item("b", "never chosen"), item("c", "old"), item("d", "clean"));

        assertEquals(
                page(false, item("a", "unwritten"), item("c", "new"), item("d", "clean")),
                correct(stored, keys("a", "b", "c"), item("a", "unwritten"), item("c", "new")));
    }

    @Test
    void letsTheLeaderDecideAboutExpiredKeys() {
        ListPage stored = page(false, item("a", "v", NOW), item("b", "v", NOW));

        assertEquals(page(false, item("b", "renewed")), correct(stored, keys(), item("b", "renewed")));
    }

    @Test
    void addsNoKeyBeyondAnIncompletePage() {
        assertEquals(
                page(true, item("a", "new")),
                correct(page(true, item("a", "old")), keys("a", "z"), item("a", "new"), item("z", "v")));
    }

    @Test
    void endsAtTheByteLimit() {
        ListedKey large = item("a", "v".repeat(600 << 10));

        assertEquals(page(true, large), correct(page(false, item("b", "v")), keys("a"), large));
    }

    @Test
    void failsIfAKeyCannotBeRead() {
        assertTrue(LaneKeyListing.correct(page(false), keys("a"), NOW, key -> Future.failedFuture("no leader"))
                .failed());
    }
}
