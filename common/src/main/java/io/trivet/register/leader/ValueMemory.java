package io.trivet.register.leader;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Limits the values that all leaders of a lane keep in memory together. Above the limit, idle keys are evicted. Keys in
 * use cannot be evicted, so above twice the limit no further key is loaded.
 */
final class ValueMemory {
    private final long limit;
    private final Set<Keys> caches = new LinkedHashSet<>();
    private long cached;
    private long loading;

    ValueMemory(long limit) {
        this.limit = limit;
    }

    void grew(Keys cache, long bytes) {
        cached += bytes;
        if (bytes > 0) {
            caches.add(cache);
            evict();
        }
    }

    void remove(Keys cache, long bytes) {
        cached -= bytes;
        caches.remove(cache);
    }

    /** Evicts an eighth more than needed, so that not every operation pays for a search. */
    private void evict() {
        if (cached <= limit) {
            return;
        }
        long target = limit - limit / 8;
        for (Keys cache : List.copyOf(caches)) {
            if (cached <= target) {
                return;
            }
            cache.shrinkTo(target / caches.size());
            caches.remove(cache);
            caches.add(cache); // The next eviction starts with another partition.
        }
    }

    boolean isFull() {
        if (cached + loading > 2 * limit) {
            evict();
        }
        return cached + loading > 2 * limit;
    }

    /** Counts a value that waits for more replicas. */
    boolean tryLoad(long bytes) {
        boolean fits = !isFull();
        loading += fits ? bytes : 0;
        return fits;
    }

    void loaded(long bytes) {
        loading -= bytes;
    }
}
