package io.trivet.core.listing;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.listing.KeyListing.Query;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Merges the key pages of several lanes into one sorted page. The result ends no later than any truncated page, because
 * the keys after that point may have gaps.
 */
public final class PageMerger {
    /** A larger page has probably ended at a byte limit, so asking again would not extend it. */
    private static final int LARGE_PAGE_BYTES = 256 << 10;

    private final Query query;
    private final NavigableMap<Bytes, ListedKey> items;
    private long bytes;
    private boolean isRefused;
    private Optional<Bytes> lastCompleteKey = Optional.empty();

    public PageMerger(Query query) {
        this.query = query;
        this.items = new TreeMap<>(query.span().order());
    }

    public void add(LanePage listed) {
        isRefused |= query.small() && listed.hasMore() && listed.items().isEmpty();
        // Several lanes may list the same folder.
        listed.items().forEach(item -> items.put(item.key(), item));
        if (listed.hasMore() && !listed.items().isEmpty()) {
            Bytes last = listed.items().get(listed.items().size() - 1).key();
            lastCompleteKey = Optional.of(lastCompleteKey
                    .filter(known -> items.comparator().compare(known, last) < 0)
                    .orElse(last));
        }
        dropBeyondPage();
    }

    /** Keeps one page in memory, not one for each lane of the cluster. */
    private void dropBeyondPage() {
        lastCompleteKey.ifPresent(last -> items.tailMap(last, false).clear());
        bytes = 0;
        int count = 0;
        for (ListedKey item : items.values()) {
            bytes += item.key().length() + item.shared().length() + (query.values() ? item.size() : 0);
            if (++count > query.limit() || count > 1 && bytes > query.bytes()) {
                lastCompleteKey = Optional.of(items.lowerKey(item.key()));
                items.tailMap(item.key(), true).clear();
                return;
            }
        }
    }

    /** Whether more keys follow, although the page has room for them. */
    boolean endsEarly() {
        return lastCompleteKey.isPresent()
                && !isRefused
                && items.size() < query.limit()
                && bytes < Math.min(query.bytes(), LARGE_PAGE_BYTES);
    }

    public KeyListing.Page page() {
        return isRefused
                ? KeyListing.Page.TOO_LARGE
                : new KeyListing.Page(List.copyOf(items.values()), lastCompleteKey.isPresent());
    }
}
