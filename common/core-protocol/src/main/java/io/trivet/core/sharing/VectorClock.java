package io.trivet.core.sharing;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A count for each site. A site without an entry has the count 0. */
public record VectorClock(SortedMap<SiteId, Long> counts) {
    public static final VectorClock NONE = new VectorClock(new TreeMap<>());

    public VectorClock {
        counts = Collections.unmodifiableSortedMap(new TreeMap<>(counts));
    }

    public long count(SiteId site) {
        return counts.getOrDefault(site, 0L);
    }

    /** Whether the owner of this clock has seen the write, or a later write of the same site. */
    public boolean covers(Version version) {
        return count(version.site()) >= version.count();
    }

    /** A count never falls. */
    public VectorClock raise(SiteId site, long count) {
        return count <= count(site) ? this : merge(new VectorClock(new TreeMap<>(Map.of(site, count))));
    }

    /** Returns the higher count for each site. */
    public VectorClock merge(VectorClock other) {
        SortedMap<SiteId, Long> merged = new TreeMap<>(counts);
        other.counts.forEach((site, count) -> merged.merge(site, count, Math::max));
        return new VectorClock(merged);
    }

    long highestCount() {
        return counts.values().stream().reduce(0L, Math::max);
    }

    @Override
    public String toString() {
        return counts.toString();
    }
}
