package io.trivet.core.listing;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.listing.KeyListing.Query;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Merges the key pages of several lanes into one sorted page. The result ends no later than any truncated page, because
 * the keys after that point may have gaps.
 */
public final class PageMerger<T extends ScannedKey> {
    private final Query query;
    private final NavigableMap<Bytes, T> items;
    private long bytes;
    private Optional<Bytes> end = Optional.empty();

    public PageMerger(Query query) {
        this.query = query;
        this.items = new TreeMap<>(query.span().order());
    }

    /** @param pageEnd the last key that these items cover, unless they cover the whole span */
    public void add(List<T> listed, Optional<Bytes> pageEnd) {
        listed.forEach(item -> items.put(item.key(), item));
        endAt(pageEnd);
        dropBeyondLimits();
    }

    void endAt(Optional<Bytes> last) {
        if (last.isPresent() && covers(last.get())) {
            end = last;
        }
        end.ifPresent(key -> items.tailMap(key, false).clear());
    }

    /** Keeps one page in memory, not one for each lane of the cluster. */
    private void dropBeyondLimits() {
        bytes = 0;
        int count = 0;
        for (T item : items.values()) {
            if (++count > query.limit() || count > 1 && bytes + item.bytes() > query.bytes()) {
                endAt(Optional.of(items.lowerKey(item.key())));
                return;
            }
            bytes += item.bytes();
        }
    }

    boolean covers(Bytes key) {
        return end.isEmpty() || items.comparator().compare(key, end.get()) <= 0;
    }

    boolean contains(Bytes key) {
        return items.containsKey(key);
    }

    /** Returns null if the key is not in the page. */
    T remove(Bytes key) {
        return items.remove(key);
    }

    /** Returns a view, through which you may remove items. */
    Collection<T> items() {
        return items.values();
    }

    long bytes() {
        return bytes;
    }

    Optional<Bytes> end() {
        return end;
    }

    public static KeyListing.Page pageOf(PageMerger<ListedKey> merged) {
        return new KeyListing.Page(List.copyOf(merged.items()), merged.end.isPresent());
    }
}
