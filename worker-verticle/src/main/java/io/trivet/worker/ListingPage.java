package io.trivet.worker;

import io.trivet.bus.Response.Item;
import io.trivet.bus.Response.Listed;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A page that is being filled, in key order. It may end with some items more than were asked for, not with a hole;
 * where values are long, one of them may be too much, and no more than that.
 */
final class ListingPage {
    /** Keys looked at in one go, if their values are short. */
    private static final int STRIDE = 32;
    /** No more is read from here on, so that an answer stays a message of ordinary size. */
    private static final int ENOUGH_BYTES = 512 << 10;

    private final int limit;
    private final boolean values;
    private final List<Integer> notHere;
    private final List<Item> items = new ArrayList<>();
    private int bytes;
    private boolean cut;

    ListingPage(int limit, boolean values, List<Integer> notHere) {
        this.limit = limit;
        this.values = values;
        this.notHere = notHere;
    }

    /**
     * How many of these keys to look at in one go: at least one, and a message of ordinary size at most.
     *
     * @param sizes of their values, as far as the database knows
     */
    static int stride(Collection<Bytes> keys, Map<Bytes, Integer> sizes) {
        int count = 0;
        long bytes = 0;
        for (Bytes key : keys) {
            bytes += sizes.getOrDefault(key, 0);
            if (count == STRIDE || count > 0 && bytes > ENOUGH_BYTES) {
                break;
            }
            count++;
        }
        return count;
    }

    /** Adds what holds a value. */
    void add(SortedMap<Bytes, Optional<Row>> rows) {
        rows.forEach((key, row) -> row.ifPresent(present -> add(key, present)));
    }

    private void add(Bytes key, Row row) {
        cut |= bytes >= ENOUGH_BYTES;
        if (!cut && row.state().content() instanceof KeyState.Content.Value value) {
            items.add(Item.of(key, row.state(), value, values));
            bytes += key.length() + (values ? value.bytes().length() : 0);
        }
    }

    boolean isFull() {
        return items.size() >= limit || bytes >= ENOUGH_BYTES;
    }

    Listed listed(boolean more) {
        return new Listed(items, more || cut, notHere);
    }
}
