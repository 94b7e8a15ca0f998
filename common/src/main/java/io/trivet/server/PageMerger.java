package io.trivet.server;

import io.trivet.core.data.Bytes;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.backend.KeyListing.Query;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.message.RpcResponse.KeyPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Merges the key pages of several lanes into one sorted page. The result ends no later than any truncated page, because
 * the keys after that point may have gaps.
 */
final class PageMerger {
    private final Query query;
    private final TreeMap<Bytes, RpcResponse.ListedKey> items = new TreeMap<>();
    private Optional<Bytes> lastCompleteKey = Optional.empty();

    PageMerger(Query query) {
        this.query = query;
    }

    void add(KeyPage listed) {
        listed.items().forEach(item -> items.put(item.key(), item));
        if (listed.hasMore() && !listed.items().isEmpty()) {
            Bytes last = listed.items().get(listed.items().size() - 1).key();
            lastCompleteKey = Optional.of(
                    lastCompleteKey.filter(known -> known.compareTo(last) < 0).orElse(last));
        }
        dropBeyondPage();
    }

    /** Keeps one page in memory, not one for each lane of the cluster. */
    private void dropBeyondPage() {
        List<KeyListing.Item> kept = page().items();
        if (!kept.isEmpty() && kept.size() < items.size()) {
            lastCompleteKey = Optional.of(kept.get(kept.size() - 1).key());
            items.tailMap(lastCompleteKey.get(), false).clear();
        }
    }

    KeyListing.Page page() {
        List<KeyListing.Item> page = new ArrayList<>();
        int bytes = 0;
        for (Map.Entry<Bytes, RpcResponse.ListedKey> entry : items.entrySet()) {
            if (lastCompleteKey.isPresent() && entry.getKey().compareTo(lastCompleteKey.get()) > 0) {
                return new KeyListing.Page(page, true);
            }
            KeyListing.Item item = item(entry.getValue());
            int size = item.key().length() + (query.values() ? item.size() : 0);
            if (page.size() >= query.limit() || !page.isEmpty() && bytes + size > query.bytes()) {
                return new KeyListing.Page(page, true);
            }
            page.add(item);
            bytes += size;
        }
        return new KeyListing.Page(page, lastCompleteKey.isPresent());
    }

    private static KeyListing.Item item(RpcResponse.ListedKey item) {
        return new KeyListing.Item(
                item.key(),
                item.etag(),
                item.version(),
                item.contentType(),
                item.size(),
                item.expiresAt(),
                item.writtenAt(),
                item.value());
    }
}
