package io.trivet.core.sharing;

import java.util.Comparator;

/**
 * One life of a site. A site that has lost data joins again with a new id, because it would repeat its counts (L10).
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
