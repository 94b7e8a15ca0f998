package io.trivet.core.listing;

import static io.trivet.core.listing.ListingCluster.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation;
import io.trivet.core.listing.KeyListing.Page;
import io.trivet.core.listing.KeyListing.Query;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which folders a lane keeps. The simulation tests that they are current. */
class FolderCacheTest {
    /** The leader and its witness each run one query for a page. */
    private static final int ONE_PAGE = 2;

    private ListingCluster cluster = new ListingCluster(3, 1);

    private static Query small(String prefix) {
        return ListingCluster.query(prefix, false).asSmall();
    }

    private int queriesOf(String prefix) {
        cluster.list(small(prefix));
        return cluster.queries;
    }

    /** A small query gives up before it asks a witness about large values. */
    private boolean misses(String prefix) {
        return queriesOf(prefix) > 0 && cluster.hits == 0;
    }

    private void cache(String prefix) {
        cluster.list(small(prefix));
        cluster.list(small(prefix));
    }

    @Test
    void onlyTheSecondListLoadsAFolder() {
        cluster.put("f/a", "1");

        assertEquals(List.of(ONE_PAGE, 0), List.of(queriesOf("f/"), cluster.hits));
        cluster.list("f/");
        assertEquals(0, cluster.hits, "the large query of the same list");
        assertEquals(List.of(2 * ONE_PAGE, 0), List.of(queriesOf("f/"), cluster.hits), "the page, and the load");
        assertEquals(List.of(0, 1), List.of(queriesOf("f/"), cluster.hits));
    }

    @Test
    void onlyAFewLoadsRunAtATime() {
        List<String> prefixes = IntStream.range(0, 10).mapToObj(i -> i + "/").toList();
        cluster.isLost = message -> message.request() instanceof LaneQuery query && !query.small();
        prefixes.forEach(this::cache);
        assertEquals(3, cluster.receiversOf(LaneQuery.class).size(), "the last list has started no load");

        cluster.isLost = message -> false;
        cluster.scheduler.advance(20_000);
        cache("9/");
        assertEquals(0, queriesOf("9/"));
    }

    @Test
    void aListWithADelimiterReturnsOnlyWhatItShows() {
        String value = "v".repeat(KeyListing.SMALL_BYTES / 64);
        IntStream.range(100, 200).forEach(i -> cluster.put("f/" + i, value));
        cluster.put("f/0/large", "v".repeat(KeyListing.SMALL_BYTES));
        Query firstTwo = new Query(span("", "", false, "/", ""), 2, true, 1 << 20, false, 5_000).asSmall();
        for (int i = 0; i < 3; i++) {
            assertEquals(List.of("f/0/", "f/100"), keys(cluster.list(firstTwo)));
        }
        assertEquals(1, cluster.hits);
    }

    @Test
    void aHitNeedsNoQueryAndEqualsThePageFromTheDatabase() {
        cluster = changedAfterTwoListsOf("f/");
        assertEquals(List.of("f/b", "f/c/1", "f/c/2", "f/d", "f/e/1"), keys(cluster.list("f/")));

        Stream.of(
                        span("", "", false, "", ""),
                        span("", "", true, "", ""),
                        span("", "", false, "/", ""),
                        span("", "", true, "/", "f/d"),
                        span("f/c/2", "f/e", false, "", ""),
                        span("f/b", "f/d", true, "", ""),
                        span("", "f/c", false, "", "f/d"))
                .flatMap(span -> Stream.of(
                        new Query(span, 2, true, 1 << 20, false, 5_000),
                        new Query(span, 9, false, 1 << 20, false, 5_000),
                        new Query(span, 9, true, 1 << 20, true, 5_000),
                        new Query(span, 9, true, 1 << 20, true, 5_000).asSmall()))
                .forEach(query -> {
                    ListingCluster uncached = changedAfterTwoListsOf("other/");
                    assertEquals(uncached.list(query), cluster.list(query), query::toString);
                    assertEquals(0, cluster.queries, query::toString);
                    assertEquals(0, uncached.hits, query::toString);
                });
    }

    private static ListingCluster changedAfterTwoListsOf(String prefix) {
        ListingCluster changed = new ListingCluster(3, 3);
        List.of("f", "f/a", "f/b", "f/c/1", "f/c/2", "f/d", "f0").forEach(key -> changed.put(key, "old"));
        IntStream.range(0, 2).forEach(times -> changed.list(small(prefix)));
        List.of("f/b", "f/e/1", "f1").forEach(key -> changed.put(key, "new"));
        changed.write("f/a", new Operation.Action.Delete());
        return changed;
    }

    private static KeySpan span(String start, String end, boolean reverse, String delimiter, String after) {
        return new KeySpan(
                Bytes.utf8("f/"),
                Bytes.utf8(start),
                Bytes.utf8(end),
                reverse,
                Bytes.utf8(delimiter),
                Bytes.utf8(after),
                false,
                0);
    }

    @Test
    void aFolderWithoutValuesDoesNotServeAListWithValues() {
        cluster.put("f/a", "value");
        Query withoutValues = new Query(span("", "", false, "", ""), 9, false, 1 << 20, false, 5_000);
        IntStream.range(0, 3).forEach(times -> cluster.list(withoutValues.asSmall()));
        assertEquals(0, cluster.queries);

        Page page = cluster.list("f/");

        assertEquals("value", page.items().get(0).value().orElseThrow().text());
    }

    @Test
    void evictsTheLeastRecentlyListedFoldersBeyondItsBytes() {
        // The folders get half of this memory, which is enough for two values.
        ConsensusSettings.Cache memory = new ConsensusSettings.Cache(500, 1 << 20, 500_000, 1 << 20);
        cluster = new ListingCluster(
                3,
                1,
                new ConsensusSettings(ConsensusSettings.Times.DEFAULT, ConsensusSettings.Limits.withCache(memory)));
        String value = "v".repeat(100_000);
        List.of("a/1", "b/1", "c/1").forEach(key -> cluster.put(key, value));
        cache("a/");
        cache("b/");
        cluster.list("a/");

        cache("c/");
        assertEquals(List.of(0, 0), List.of(queriesOf("a/"), queriesOf("c/")));
        assertTrue(misses("b/"), "a load evicts");

        assertEquals(
                List.of(0, 0), List.of(queriesOf("a/"), queriesOf("c/")), "an evicted folder is not loaded at once");

        cluster.put("c/2", value);
        assertEquals(0, queriesOf("c/"));
        assertTrue(misses("a/"), "a write evicts");
    }

    @ParameterizedTest
    @CsvSource({"512, 1", "5, 100000"})
    void aFolderThatOutgrowsItsLimitsIsDroppedAndRarelyLoaded(int keys, int valueBytes) {
        String value = "v".repeat(valueBytes);
        IntStream.range(0, keys).forEach(i -> cluster.put("f/" + i, value));
        cache("f/");
        assertEquals(0, queriesOf("f/"));

        cluster.put("f/more", value);
        assertTrue(misses("f/"));
        int page = cluster.queries;
        cluster.scheduler.advance(10_000);
        assertEquals(ONE_PAGE + page, queriesOf("f/"), "a load, and the page");
        assertEquals(page, queriesOf("f/"));
        assertTrue(keys(cluster.list("f/")).contains("f/more"));

        cluster.write("f/0", new Operation.Action.Delete());
        cluster.scheduler.advance(10_000);
        cluster.list(small("f/"));
        assertEquals(0, queriesOf("f/"));
    }

    @Test
    void aSmallQueryGivesUpAfterAFewLargeSubfolders() {
        IntStream.range(0, 200).forEach(i -> cluster.put("f/" + i / 20 + "/" + i, "v"));
        Query subfolders = new Query(span("", "", false, "/", ""), 100, false, 1 << 20, false, 5_000);
        assertEquals(Page.TOO_LARGE, cluster.list(subfolders.asSmall()));
        assertEquals(10, cluster.list(subfolders).items().size());
    }
}
