package io.trivet.core.link;

import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SiteOffer;
import java.util.List;
import java.util.Optional;

/**
 * The state of a site's links. The node that runs them stores it, so that any node can show it. No rule depends on it.
 *
 * @param at the wall clock of that node
 * @param planVersion the plan that all partitions follow
 * @param obstacle why the proposal cannot take effect
 */
public record SiteReport(long at, int planVersion, Optional<String> obstacle, List<Link> links) {
    public static final SiteReport NONE = new SiteReport(0, 0, Optional.empty(), List.of());

    public enum State {
        UP,
        CATCHING_UP,
        DOWN
    }

    /**
     * @param completeAt this site has everything that the source had at this time. Before the first complete round, it
     *     is the start of the link.
     * @param error present only if the link is down
     */
    public record Link(SiteId source, State state, long completeAt, Optional<String> error) {
        public long lagMillis(long wallClockMillis) {
            return Math.max(0, wallClockMillis - completeAt);
        }
    }

    /** Whether the proposal is in effect at this site. */
    public boolean confirms(SiteOffer offer) {
        return offer.proposal().isMetBy(offer.plan())
                && planVersion == offer.plan().version();
    }

    public Optional<Link> link(SiteId source) {
        return links.stream().filter(link -> link.source.equals(source)).findAny();
    }
}
