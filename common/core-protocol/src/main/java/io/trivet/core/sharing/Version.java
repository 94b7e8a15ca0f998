package io.trivet.core.sharing;

import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import java.util.Comparator;
import java.util.List;

/**
 * One write of a shared key that no other write has replaced. Its site and its count identify it.
 *
 * @param count the key's fencing number at that site, after the write (rule count-by-fencing-number)
 * @param writtenAt only chooses which of several versions a read shows. It never decides a merge.
 */
public record Version(SiteId site, long count, long writtenAt, long expiresAt, KeyState.Content.Value value) {
    /** The last version in this order is shown. */
    static final Comparator<Version> ORDER = Comparator.comparingLong(Version::writtenAt)
            .thenComparing(Version::site)
            .thenComparingLong(Version::count);

    /** Returns the shown version, and then the others from the latest on. An unshared key has none. */
    public static List<Version> allOf(ListedKey item) {
        if (item.shared().isEmpty()) {
            return List.of();
        }
        return SiteCodec.decodeStored(item.shared()).shownFirst(item.content(), item.expiresAt());
    }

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
