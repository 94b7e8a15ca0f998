package io.trivet.core.sharing;

import java.util.Comparator;

/**
 * One life of a site. After losing data, it needs a new id, or it would repeat its counts (rule rejoin-as-new-site).
 *
 * @param joinedIn the version of the plan that added the site
 */
public record SiteId(String name, int joinedIn) implements Comparable<SiteId> {
    private static final Comparator<SiteId> ORDER =
            Comparator.comparing(SiteId::name).thenComparingInt(SiteId::joinedIn);

    @Override
    public int compareTo(SiteId other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return name + "." + joinedIn;
    }
}
