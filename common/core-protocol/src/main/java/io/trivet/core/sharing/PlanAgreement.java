package io.trivet.core.sharing;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Derives the next plan from the offers of all its sites. Each site computes the same result, so none needs the right
 * to change another.
 */
public final class PlanAgreement {
    private static final Comparator<SitePlan> NEWEST_LAST = Comparator.<SitePlan, Boolean>comparing(
                    plan -> !plan.isEmpty())
            .thenComparingInt(SitePlan::version)
            .thenComparingLong(SitePlan::hash);

    private PlanAgreement() {}

    /**
     * @param offers of all sites of the proposal, by the name under which they were asked
     * @throws IllegalArgumentException with a reason for the operator, if the sites do not agree
     */
    public static SitePlan agree(ProposedPlan wanted, SortedMap<String, SiteOffer> offers) {
        Map<String, String> clusters = new TreeMap<>();
        offers.forEach((name, offer) -> {
            ProposedPlan theirs = offer.proposal();
            SitePlan.require(
                    !theirs.equals(ProposedPlan.NONE),
                    "The site " + name + " has no plan yet. Apply the same plan there.");
            SitePlan.require(
                    theirs.self().equals(name),
                    "The URL of the site " + name + " leads to the site " + theirs.self()
                            + ". Correct the URL or the name.");
            SitePlan.require(
                    theirs.urls().containsKey(wanted.self()),
                    "The site " + name + " does not list this site. If this site is new, apply the plan there."
                            + " If it was removed, stop its clients, and run 'trivet sites leave' here.");
            SitePlan.require(
                    theirs.agreesWith(wanted),
                    "The site " + name + " has other sites or prefixes in its plan. Apply the same plan at each site.");
            clusters.put(name, theirs.cluster());
        });
        List<SitePlan> plans = offers.values().stream().map(SiteOffer::plan).toList();
        SitePlan newest = Collections.max(plans, NEWEST_LAST);
        int version = plans.stream().mapToInt(SitePlan::version).max().orElseThrow();
        SitePlan next =
                new SitePlan(version, remaining(newest, offers), newest.prefixes()).next(clusters, wanted.homes());
        boolean exists = next.sites().equals(newest.sites())
                && next.prefixes().equals(newest.prefixes())
                && plans.stream().allMatch(plan -> plan.version() < newest.version() || plan.equals(newest));
        offers.values().forEach(offer -> requireNoStaleCopies(offer, next));
        return exists ? newest : next;
    }

    /**
     * Returns the wanted plan if another site follows it already. That site has seen all offers, so this one need not.
     * Their link would otherwise stay down for as long as a third site is unreachable.
     */
    public static Optional<SitePlan> adopt(SiteOffer own, Collection<SiteOffer> offers) {
        Optional<SitePlan> newer = offers.stream()
                .map(SiteOffer::plan)
                .filter(plan ->
                        plan.version() > own.plan().version() && own.proposal().isMetBy(plan))
                .filter(plan ->
                        remaining(plan, Map.of(own.proposal().self(), own)).equals(plan.sites()))
                .max(NEWEST_LAST);
        newer.ifPresent(plan -> requireNoStaleCopies(own, plan));
        return newer;
    }

    /**
     * Returns the plan with which this site stops being a home, if a linked site has removed it and has chosen another
     * home (rule removed-home-gives-up). A site that has only left shares nothing, so it takes no home away.
     */
    public static Optional<SitePlan> yieldHomes(SiteOffer own, Collection<SiteOffer> offers) {
        SitePlan plan = own.plan();
        Optional<SiteId> self = plan.siteOf(own.proposal().cluster());
        SortedMap<String, Optional<String>> homes = plan.homes();
        for (SiteOffer offer : offers) {
            SitePlan theirs = offer.plan();
            Optional<SiteId> other = theirs.siteOf(offer.proposal().cluster()).filter(plan.sites()::containsKey);
            if (other.isPresent() && self.filter(theirs::hasRemoved).isPresent()) {
                plan.prefixes().stream()
                        .filter(prefix -> prefix.home().equals(self))
                        .forEach(prefix -> newHome(prefix, plan, theirs, other.get())
                                .ifPresent(home -> homes.put(prefix.start().text(), Optional.of(home.name()))));
            }
        }
        Map<String, String> clusters = new TreeMap<>();
        plan.sites().forEach((site, cluster) -> clusters.put(site.name(), cluster));
        return homes.equals(plan.homes()) ? Optional.empty() : Optional.of(plan.next(clusters, homes));
    }

    /** The removed site may not know the new home. It then sends its clients to the remover, which does. */
    private static Optional<SiteId> newHome(SitePlan.Prefix prefix, SitePlan own, SitePlan theirs, SiteId remover) {
        return theirs.prefixOf(prefix.start())
                .filter(same -> same.sharedIn() == prefix.sharedIn())
                .flatMap(SitePlan.Prefix::home)
                .map(home -> own.sites().containsKey(home) ? home : remover);
    }

    /** A site that went on alone has purged tombstones that the others lack (rule rejoin-as-new-site). */
    private static SortedMap<SiteId, String> remaining(SitePlan newest, Map<String, SiteOffer> offers) {
        SortedMap<SiteId, String> sites = new TreeMap<>(newest.sites());
        sites.keySet().removeIf(site -> {
            SitePlan own = offers.getOrDefault(site.name(), SiteOffer.NONE).plan();
            return own.version() >= site.joinedIn()
                    && newest.sites().keySet().stream().anyMatch(own::hasRemoved);
        });
        return sites;
    }

    /** After a break, a site's copies count as its writes, and would revive deleted keys (rule rejoin-as-new-site). */
    private static void requireNoStaleCopies(SiteOffer offer, SitePlan next) {
        String cluster = offer.proposal().cluster();
        SiteId after = next.siteOf(cluster).orElseThrow();
        offer.plan().siteOf(cluster).ifPresent(before -> {
            for (SitePlan.Prefix old : offer.plan().prefixes()) {
                boolean interrupted = next.prefixes().stream()
                        .anyMatch(prefix -> prefix.start().equals(old.start())
                                && prefix.sharedSince(after) != old.sharedSince(before));
                SitePlan.require(
                        !interrupted,
                        "The site " + after.name() + " was unlinked from the others, so their keys in '"
                                + old.start().text()
                                + "' have separate histories. Choose the side whose keys stay. At each site of the"
                                + " other side, run 'trivet sites leave', delete the shared keys,"
                                + " and apply the plan again.");
            }
        });
    }
}
