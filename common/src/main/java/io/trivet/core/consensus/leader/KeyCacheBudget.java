package io.trivet.core.consensus.leader;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the values that all leaders of a lane keep in memory together. Above the limit, idle keys are evicted. Keys in
 * use cannot be evicted, so above twice the limit no further key is loaded.
 */
final class KeyCacheBudget {
    private final long maxBytes;
    private final Set<KeyCache> caches = new LinkedHashSet<>();
    private long cachedBytes;
    private long reservedBytes;

    KeyCacheBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void addBytes(KeyCache cache, long bytes) {
        cachedBytes += bytes;
        if (bytes > 0) {
            caches.add(cache);
            evict();
        }
    }

    void remove(KeyCache cache, long bytes) {
        cachedBytes -= bytes;
        caches.remove(cache);
    }

    /** Evicts an eighth more than needed, so that not every operation pays for a search. */
    private void evict() {
        if (cachedBytes <= maxBytes) {
            return;
        }
        long target = maxBytes - maxBytes / 8;
        for (KeyCache cache : List.copyOf(caches)) {
            if (cachedBytes <= target) {
                return;
            }
            cache.shrinkTo(target / caches.size());
            caches.remove(cache);
            caches.add(cache); // The next eviction starts with another partition.
        }
    }

    boolean isFull() {
        if (cachedBytes + reservedBytes > 2 * maxBytes) {
            evict();
        }
        return cachedBytes + reservedBytes > 2 * maxBytes;
    }

    /** Counts a value that waits for more replicas. */
    boolean tryReserve(long bytes) {
        boolean fits = !isFull();
        reservedBytes += fits ? bytes : 0;
        return fits;
    }

    void release(long bytes) {
        reservedBytes -= bytes;
    }
}
