package io.trivet.core.listing;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.listing.KeyListing.Query;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Merges the key pages of several lanes into one sorted page. The result ends no later than any truncated page, because
 * the keys after that point may have gaps.
 */
public final class PageMerger {
    /** A larger page has probably ended at a byte limit, so asking again would not extend it. */
    private static final int LARGE_PAGE_BYTES = 256 << 10;

    private final Query query;
    private final List<ListedKey> items = new ArrayList<>();
    private long bytes;
    private Optional<Bytes> lastCompleteKey = Optional.empty();

    public PageMerger(Query query) {
        this.query = query;
    }

    public void add(LanePage listed) {
        items.addAll(listed.items());
        // This sort merges the two sorted runs in one pass.
        items.sort(Comparator.comparing(ListedKey::key));
        if (listed.hasMore() && !listed.items().isEmpty()) {
            Bytes last = listed.items().get(listed.items().size() - 1).key();
            lastCompleteKey = Optional.of(
                    lastCompleteKey.filter(known -> known.compareTo(last) < 0).orElse(last));
        }
        dropBeyondPage();
    }

    /** Keeps one page in memory, not one for each lane of the cluster. */
    private void dropBeyondPage() {
        lastCompleteKey.ifPresent(last -> items.removeIf(item -> item.key().compareTo(last) > 0));
        bytes = 0;
        for (int count = 0; count < items.size(); count++) {
            bytes += items.get(count).key().length()
                    + items.get(count).shared().length()
                    + (query.values() ? items.get(count).size() : 0);
            if (count > 0 && (count >= query.limit() || bytes > query.bytes())) {
                lastCompleteKey = Optional.of(items.get(count - 1).key());
                items.subList(count, items.size()).clear();
            }
        }
    }

    /** Whether more keys follow, although the page has room for them. */
    boolean endsEarly() {
        return lastCompleteKey.isPresent()
                && items.size() < query.limit()
                && bytes < Math.min(query.bytes(), LARGE_PAGE_BYTES);
    }

    public KeyListing.Page page() {
        return new KeyListing.Page(items, lastCompleteKey.isPresent());
    }
}
