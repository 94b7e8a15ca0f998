package io.trivet.core.listing;

import static io.trivet.core.listing.ListingCluster.keys;
import static io.trivet.core.listing.ListingCluster.query;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.listing.KeyListing.Page;
import io.trivet.core.listing.KeyListing.Query;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what small lists and snapshots cost, and when they give up. */
class SmallListTest {
    private static final String GROUP = "orders/@42/";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupNeedsOnlyItsOwnReplicas(boolean snapshot) {
        List<List<String>> withThree = messagesOfThreeLists(3, snapshot);

        assertEquals(withThree, messagesOfThreeLists(30, snapshot));
        assertEquals(List.of("LaneQuery", "LaneQuery"), withThree.get(2), "the leader and one witness");
    }

    /** The lists are a miss, a load and a hit. All workers without a replica of the group are frozen. */
    private static List<List<String>> messagesOfThreeLists(int workers, boolean snapshot) {
        ListingCluster cluster = new ListingCluster(workers, 30);
        cluster.put(GROUP + "a", "1");
        cluster.put(GROUP + "b", "2");
        int partition = cluster.map.partitionOf(Bytes.utf8(GROUP).array());
        WorkerSet replicas = cluster.map.config(partition).replicas();
        cluster.isLost = message -> !replicas.contains(message.to());
        List<List<String>> messages = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            Page page = cluster.list(query(GROUP, snapshot).asSmall());
            assertEquals(List.of(GROUP + "a", GROUP + "b"), keys(page));
            messages.add(cluster.messages.stream()
                    .map(message -> message.request().getClass().getSimpleName())
                    .toList());
        }
        return messages;
    }

    /** The other lanes have keys, but a page of those alone would have a gap. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void givesUpIfOneLaneHasLargeValues(boolean snapshot) {
        ListingCluster cluster = new ListingCluster(3, 3);
        IntStream.range(0, 10).forEach(i -> cluster.put("f/" + i, i == 5 ? "v".repeat(KeyListing.SMALL_BYTES) : "v"));
        Query query = query("f/", snapshot);

        assertEquals(Page.TOO_LARGE, cluster.list(query.asSmall()), "from the database");
        assertEquals(10, cluster.list(query).items().size());
        assertEquals(Page.TOO_LARGE, cluster.list(query.asSmall()), "from the load");
        assertEquals(Page.TOO_LARGE, cluster.list(query.asSmall()), "from the cache");
        assertEquals(0, cluster.queries);
    }

    @ParameterizedTest
    @ValueSource(strings = {"f/", GROUP})
    void aSnapshotOfTooManyKeysSaysThatItIsIncomplete(String prefix) {
        ListingCluster cluster = new ListingCluster(3, 3);
        Query small = query(prefix, true).asSmall();
        IntStream.range(0, KeyListing.SMALL_KEYS).forEach(i -> cluster.put(prefix + i, "v"));
        assertEquals(cluster.list(query(prefix, true)), cluster.list(small));

        cluster.put(prefix + "more", "v");

        assertTrue(cluster.list(small).more());
    }

    @Test
    void aSnapshotGivesUpIfAKeyChangesBetweenItsRounds() {
        ListingCluster cluster = new ListingCluster(3, 3);
        cluster.put("f/a", "old");
        int leader = cluster.leaderOf("f/a");
        cluster.isLost = message -> message.to() == leader && message.request() instanceof LaneQuery;
        Future<Page> small = cluster.start(query("f/", true).asSmall());
        cluster.scheduler.advance(1);

        cluster.put("f/a", "new");
        cluster.isLost = message -> false;
        cluster.scheduler.advance(2_000);

        assertEquals(Page.TOO_LARGE, small.result());
        assertEquals(List.of("f/a"), keys(cluster.list(query("f/", true).asSmall())));
    }
}
