package io.trivet.core.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.listing.KeyListing.Query;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class PageMergerTest {
    private static final int PLENTY = 1 << 20;

    private static Query query(int limit, boolean values, int bytes) {
        return new Query(KeySpan.of(Bytes.EMPTY, Bytes.EMPTY), limit, values, bytes, false, 1_000);
    }

    private static ListPage listed(boolean more, String... keys) {
        return new ListPage(
                Stream.of(keys).<ScannedKey>map(PageMergerTest::item).toList(), more);
    }

    private static ListedKey item(String key) {
        Optional<Bytes> value = Optional.of(Bytes.utf8("ten bytes."));
        KeyMetadata metadata = new KeyMetadata(RowStamp.NONE, 1, KeyState.NEVER, 0, "text/plain", 10, 0);
        return new ListedKey(Bytes.utf8(key), metadata, value, Bytes.EMPTY, 0);
    }

    private static KeyListing.Page page(Query query, ListPage... pages) {
        PageMerger<ListedKey> merger = new PageMerger<>(query);
        Stream.of(pages).forEach(page -> merger.add(page.listedKeys(), page.end()));
        return PageMerger.pageOf(merger);
    }

    private static List<String> keys(KeyListing.Page page) {
        return page.items().stream().map(item -> new String(item.key().array())).toList();
    }

    @Test
    void sortsTheKeysOfAllPages() {
        KeyListing.Page page =
                page(query(10, false, PLENTY), listed(false, "b", "d"), listed(false, "a", "c"), listed(false));
        assertEquals(List.of("a", "b", "c", "d"), keys(page));
        assertFalse(page.more());
    }

    @Test
    void stopsAtTheEndOfATruncatedPage() {
        KeyListing.Page page = page(
                query(10, false, PLENTY), listed(true, "a", "c"), listed(false, "b", "d"), listed(true, "a2", "e"));
        assertEquals(List.of("a", "a2", "b", "c"), keys(page));
        assertTrue(page.more());
    }

    @Test
    void aTruncatedPageMeansThatThereIsMore() {
        KeyListing.Page page = page(query(10, false, PLENTY), listed(true, "a", "b"));
        assertEquals(List.of("a", "b"), keys(page));
        assertTrue(page.more());
    }

    @Test
    void respectsTheLimit() {
        KeyListing.Page page = page(query(2, false, PLENTY), listed(false, "a", "c"), listed(false, "b"));
        assertEquals(List.of("a", "b"), keys(page));
        assertTrue(page.more());
    }

    @Test
    void anExactlyFullPageHasNoMore() {
        KeyListing.Page page = page(query(3, false, PLENTY), listed(false, "a", "c"), listed(false, "b"));
        assertEquals(3, page.items().size());
        assertFalse(page.more());
    }

    @Test
    void respectsTheByteLimitButReturnsAtLeastOneItem() {
        assertEquals(List.of("a", "b"), keys(page(query(10, true, 22), listed(false, "a", "b", "c"))));
        KeyListing.Page page = page(query(10, true, 3), listed(false, "a", "b"));
        assertEquals(List.of("a"), keys(page));
        assertTrue(page.more());
    }

    @Test
    void aPageWithoutItemsCanEndTheOthers() {
        PageMerger<ListedKey> merger = new PageMerger<>(query(10, false, PLENTY));
        merger.add(listed(false, "a", "c").listedKeys(), Optional.empty());
        merger.add(List.of(), Optional.of(Bytes.utf8("b")));
        assertEquals(List.of("a"), keys(PageMerger.pageOf(merger)));
        assertTrue(PageMerger.pageOf(merger).more());
    }
}
