package io.trivet.core.listing;

import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DoubtfulKey;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.data.ScannedKey;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** All keys with one prefix in some partitions of a lane. A key whose state is not known here is doubtful. */
final class CachedFolder {
    /** Estimates for the objects. A folder in a single partition has its own {@link LeaderGroup}. */
    private static final int BYTES_PER_FOLDER = 700;

    private static final int BYTES_PER_KEY = 400;

    private final LeaderGroup leaders;
    private final Bytes prefix;
    private final boolean hasValues;
    private final NavigableMap<Bytes, ScannedKey> items = new TreeMap<>();
    private boolean isLoaded;
    private long bytes;
    private long loadedAt;

    CachedFolder(LeaderGroup leaders, Bytes prefix, boolean hasValues) {
        this.leaders = leaders;
        this.prefix = prefix;
        this.hasValues = hasValues;
        this.bytes = BYTES_PER_FOLDER + prefix.length();
    }

    /** False if another leader may have written since the folder was loaded (rule folder-needs-same-leaders). */
    boolean serves(LaneQuery query) {
        return (hasValues || !query.includeValues()) && leaders.serves(query.partitions());
    }

    /** Adds the listed keys, except those written during the list (rule observe-before-loading-folder). */
    void load(List<ListedKey> stored) {
        isLoaded = true;
        loadedAt = leaders.latestWallClockMillis();
        stored.stream().filter(item -> !items.containsKey(item.key())).forEach(this::put);
    }

    /** @param chosen empty if the key has no row */
    void update(Bytes key, Optional<Row> chosen) {
        // An intent may commit before the next row of this key is chosen (rule folder-waits-for-intents).
        boolean hasIntent = chosen.flatMap(row -> row.state().intent()).isPresent();
        if (hasIntent || !isLoaded) {
            put(new DoubtfulKey(key));
        } else {
            chosen.flatMap(row -> ListedKey.of(key, row, hasValues))
                    .ifPresentOrElse(this::put, () -> bytes -= bytesOf(items.remove(key)));
        }
    }

    private void put(ScannedKey item) {
        bytes += bytesOf(item) - bytesOf(items.put(item.key(), item));
    }

    private static int bytesOf(ScannedKey item) {
        int typeBytes = item instanceof ListedKey listed
                ? listed.metadata().contentType().length()
                : 0;
        return item == null ? 0 : BYTES_PER_KEY + item.bytes() + typeBytes;
    }

    /** Returns what the database would, if it had all chosen rows. */
    ListPage page(KeySpan span, int limit, boolean withValues) {
        Bytes from = span.from();
        Bytes to = span.to();
        NavigableMap<Bytes, ScannedKey> selected = items.subMap(from, true, from.compareTo(to) < 0 ? to : from, false);
        List<ScannedKey> found = new ArrayList<>();
        for (ScannedKey item : (span.reverse() ? selected.descendingMap() : selected).values()) {
            if (found.size() == limit) {
                return new ListPage(found, true);
            }
            found.add(!withValues && item instanceof ListedKey listed ? listed.withoutValue() : item);
        }
        return new ListPage(found, false);
    }

    boolean isLoaded() {
        return isLoaded;
    }

    /** The folder may lack the values that had expired by this time. */
    long loadedAt() {
        return loadedAt;
    }

    LeaderGroup leaders() {
        return leaders;
    }

    Bytes prefix() {
        return prefix;
    }

    boolean hasValues() {
        return hasValues;
    }

    int keyCount() {
        return items.size();
    }

    long bytes() {
        return bytes;
    }
}
