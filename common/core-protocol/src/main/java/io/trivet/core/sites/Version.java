package io.trivet.core.sites;

import io.trivet.core.data.KeyState;
import java.util.Comparator;

/**
 * One write of a shared key that no other write has replaced. Its site and its count identify it.
 *
 * @param count the key's fencing number at that site, after the write (L2)
 * @param writtenAt only chooses which of several versions a read shows. It never decides a merge.
 */
public record Version(SiteId site, long count, long writtenAt, long expiresAt, KeyState.Content.Value value) {
    /** The last version in this order is shown. */
    static final Comparator<Version> ORDER = Comparator.comparingLong(Version::writtenAt)
            .thenComparing(Version::site)
            .thenComparingLong(Version::count);

    boolean isSameWrite(Version other) {
        return site.equals(other.site) && count == other.count;
    }

    boolean isExpired(long wallClockMillis) {
        return expiresAt <= wallClockMillis;
    }

    @Override
    public String toString() {
        return site + "#" + count + value;
    }
}
