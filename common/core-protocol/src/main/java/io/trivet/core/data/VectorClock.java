package io.trivet.core.data;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Counts the writes that each site has made to a key. A single cluster uses only the site {@link #LOCAL}. */
public record VectorClock(Map<String, Long> counts) {
    public static final String LOCAL = "local";
    public static final VectorClock NONE = new VectorClock(Map.of());

    public long count(String site) {
        return counts.getOrDefault(site, 0L);
    }

    public VectorClock tick(String site) {
        if (counts.isEmpty() || counts.size() == 1 && counts.containsKey(site)) {
            return new VectorClock(Map.of(site, count(site) + 1));
        }
        TreeMap<String, Long> next = new TreeMap<>(counts);
        next.merge(site, 1L, Long::sum);
        return new VectorClock(Collections.unmodifiableMap(next));
    }

    /** Raises the count of {@link #LOCAL} to the floor, unless it is that high already. */
    public VectorClock atLeast(long floor) {
        return floor == 0 || count(LOCAL) >= floor ? this : merge(new VectorClock(Map.of(LOCAL, floor)));
    }

    /** Returns the higher count for each site. */
    public VectorClock merge(VectorClock other) {
        if (counts.isEmpty() || counts.equals(other.counts)) {
            return other;
        }
        TreeMap<String, Long> joined = new TreeMap<>(counts);
        other.counts.forEach((site, count) -> joined.merge(site, count, Math::max));
        return new VectorClock(Collections.unmodifiableMap(joined));
    }
}
