package io.trivet.core.sharing;

import io.trivet.core.data.Bytes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The plan that a site follows, and the one that its operator wants. A site stores both, and shows them to others. */
public record SiteOffer(SitePlan plan, ProposedPlan proposal) {
    public static final SiteOffer NONE = new SiteOffer(SitePlan.NONE, ProposedPlan.NONE);

    /** Returns the offer of this site after it has left. That needs no other site's agreement. */
    public SiteOffer alone(String cluster) {
        String self = proposal.self();
        ProposedPlan nothing = new ProposedPlan(self, cluster, new TreeMap<>(Map.of(self, List.of())), new TreeMap<>());
        return new SiteOffer(nothing.isMetBy(plan) ? plan : plan.next(Map.of(self, cluster), Map.of()), nothing);
    }

    public Bytes encode() {
        return SiteCodec.encode(this, SiteCodec.OFFER);
    }

    public static SiteOffer decode(Bytes bytes) {
        return SiteCodec.decode(bytes, SiteCodec.OFFER);
    }
}
