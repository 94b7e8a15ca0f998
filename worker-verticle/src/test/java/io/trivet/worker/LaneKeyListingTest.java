package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcResponse.KeyPage;
import io.trivet.transport.message.RpcResponse.ListedKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LaneKeyListingTest {
    private static final Row VALUE = MembershipSamples.row(1, "value");

    private static SortedMap<Bytes, Optional<Row>> rows(Optional<Row> row, String... keys) {
        SortedMap<Bytes, Optional<Row>> rows = new TreeMap<>();
        for (String key : keys) {
            rows.put(Bytes.utf8(key), row);
        }
        return rows;
    }

    private static Row tombstone() {
        KeyState state = VALUE.state();
        return new Row(
                VALUE.stamp(),
                new KeyState(
                        KeyState.Content.TOMBSTONE,
                        state.etag(),
                        0,
                        KeyState.NEVER,
                        state.writtenAt(),
                        state.clock(),
                        state.recent()));
    }

    @Test
    void listsOnlyKeysWithValues() {
        LaneKeyListing.PageBuilder page = new LaneKeyListing.PageBuilder(10, false, List.of(4));
        page.add(rows(Optional.empty(), "absent"));
        page.add(rows(Optional.of(tombstone()), "deleted"));
        page.add(rows(Optional.of(VALUE), "b", "a"));
        KeyPage listed = page.build(false);
        assertEquals(
                List.of(Bytes.utf8("a"), Bytes.utf8("b")),
                listed.items().stream().map(ListedKey::key).toList());
        assertEquals(List.of(4), listed.unservedPartitions());
    }

    @Test
    void aPageIsFullAtItsLimit() {
        LaneKeyListing.PageBuilder page = new LaneKeyListing.PageBuilder(2, false, List.of());
        page.add(rows(Optional.of(VALUE), "a"));
        assertFalse(page.isFull());
        page.add(rows(Optional.of(VALUE), "b"));
        assertTrue(page.isFull());
    }

    @Test
    void aPageIsTruncatedAtTheByteLimit() {
        LaneKeyListing.PageBuilder page = new LaneKeyListing.PageBuilder(100, true, List.of());
        page.add(rows(Optional.of(MembershipSamples.row(1, "v".repeat(600 << 10))), "a", "b", "c"));
        KeyPage listed = page.build(false);
        assertEquals(
                List.of(Bytes.utf8("a")),
                listed.items().stream().map(ListedKey::key).toList());
        assertTrue(listed.hasMore());
    }

    @Test
    void largeValuesShrinkTheBatch() {
        List<Bytes> keys =
                IntStream.range(0, 99).mapToObj(i -> Bytes.utf8("k" + i)).toList();
        assertEquals(32, LaneKeyListing.PageBuilder.batchSize(keys, Map.of()));
        assertEquals(1, LaneKeyListing.PageBuilder.batchSize(keys, Map.of(keys.get(0), 1 << 20)));
        assertEquals(2, LaneKeyListing.PageBuilder.batchSize(keys, Map.of(keys.get(1), 1000, keys.get(2), 1 << 20)));
    }

    @Test
    void valuesCountTowardsTheByteLimitOnlyIfRequested() {
        Row large = MembershipSamples.row(1, "v".repeat(600 << 10));
        LaneKeyListing.PageBuilder with = new LaneKeyListing.PageBuilder(10, true, List.of());
        with.add(rows(Optional.of(large), "a"));
        assertTrue(with.isFull());
        LaneKeyListing.PageBuilder without = new LaneKeyListing.PageBuilder(10, false, List.of());
        without.add(rows(Optional.of(large), "a"));
        assertFalse(without.isFull());
        ListedKey item = without.build(true).items().get(0);
        assertEquals(600 << 10, item.size());
        assertEquals(Optional.empty(), item.value());
    }
}
