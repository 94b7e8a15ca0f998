package io.trivet.core.sharing;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state of a shared key that sites exchange. Merging gives the same result in any order, and with any repetition.
 *
 * @param clock the newest write of each site that this row has seen
 * @param after the rounds that a causal read must wait for (rule wait-for-causes)
 * @param versions empty for a deleted key, and several after a conflict. Only a touch gives a site more than one.
 */
public record SharedRow(VectorClock clock, VectorClock after, List<Version> versions) {
    /** A new row inherits no clock, or it would remove writes that it never saw (rule count-by-fencing-number). */
    public static final SharedRow NONE = new SharedRow(VectorClock.NONE, VectorClock.NONE, List.of());

    /** The highest MAX_VALUE_SIZE and the clocks. It also fits the versions of each site in a prefix without a home. */
    private static final int MAX_BYTES = (2 << 20) + (64 << 10);

    private static final int MAX_VERSIONS = 128;
    private static final int MAX_CLOCK_ENTRIES = 1_000;
    private static final int MAX_NAME_CHARS = 32;

    public SharedRow {
        versions = versions.stream().sorted(Version.ORDER).toList();
    }

    /** Keeps a version unless the other row has seen it and no longer holds it (rule drop-only-covered-versions). */
    SharedRow merge(SharedRow other) {
        Stream<Version> own = versions.stream().filter(version -> other.holds(version) || !other.clock.covers(version));
        Stream<Version> unseen = other.versions.stream().filter(version -> !clock.covers(version));
        return new SharedRow(
                clock.merge(other.clock),
                after.merge(other.after),
                Stream.concat(own, unseen).toList());
    }

    /** Workers and backups rely on these limits. Only the row of another site can exceed them. */
    public boolean isWithinLimits() {
        return versions.size() <= MAX_VERSIONS
                && clock.counts().size() + after.counts().size() <= MAX_CLOCK_ENTRIES
                && Stream.of(
                                clock.counts().keySet(),
                                after.counts().keySet(),
                                versions.stream().map(Version::site).toList())
                        .flatMap(Collection::stream)
                        .allMatch(site -> site.name().length() <= MAX_NAME_CHARS)
                && SiteCodec.encode(this, SiteCodec.ROW).length() <= MAX_BYTES;
    }

    /** That site has this row or a later one. A row without versions may instead have expired elsewhere. */
    public boolean isUnchangedWriteOf(SiteId site) {
        return !versions.isEmpty() && clock.counts().keySet().equals(Set.of(site));
    }

    private boolean holds(Version version) {
        return versions.stream().anyMatch(version::isSameWrite);
    }

    /** The clock stays, so other sites drop these versions too. */
    SharedRow without(Predicate<Version> removed) {
        return new SharedRow(
                clock, after, versions.stream().filter(removed.negate()).toList());
    }

    /** Returns the version that a read shows. */
    Optional<Version> shown(long wallClockMillis) {
        return versions.stream()
                .filter(version -> !version.isExpired(wallClockMillis))
                .max(Version.ORDER);
    }
}
