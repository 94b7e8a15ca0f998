package io.trivet.core.sharing;

import io.trivet.core.topology.ClusterMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The plan that an operator wants at one site. It takes effect once all its sites have the same proposal.
 *
 * @param self the name of this site
 * @param cluster the identity that this cluster had when the operator applied the proposal
 * @param urls how this site reaches each site. Other sites may use other URLs.
 * @param homes the shared prefixes, each with the name of its home, if it has one
 */
public record ProposedPlan(
        String self, String cluster, SortedMap<String, List<String>> urls, SortedMap<String, Optional<String>> homes) {
    public static final ProposedPlan NONE = new ProposedPlan("", "", new TreeMap<>(), new TreeMap<>());

    /** A restore or a recovery changes the identity, because writes may be lost (rule rejoin-as-new-site). */
    public static String identityOf(ClusterMap map) {
        return map.clusterId() + "/" + map.recoveredInVersion();
    }

    /** Throws an {@link IllegalArgumentException} with a reason for the operator, if this cannot follow the plan. */
    public void checkAfter(SitePlan plan) {
        SitePlan.require(
                urls.containsKey(self), "The plan has no site '" + self + "'. Its sites are " + urls.keySet() + ".");
        Map<String, String> clusters = new TreeMap<>();
        urls.keySet().forEach(site -> clusters.put(site, site.equals(self) ? cluster : site));
        plan.next(clusters, homes);
    }

    /** Returns the prefixes that this cluster does not share under the plan. Its keys there count as new writes. */
    public Set<String> prefixesNewTo(SitePlan plan) {
        Set<String> added = new TreeSet<>(homes.keySet());
        plan.siteOf(cluster).ifPresent(site -> added.removeAll(plan.homes().keySet()));
        return added;
    }

    /**
     * Throws an {@link IllegalArgumentException} with a reason for the operator, unless this site may bring the keys
     * that it has in a new prefix. Only the operator knows if they are copies from a backup (rule rejoin-as-new-site).
     */
    public void checkExistingKeys(String prefix, boolean keepKeys) {
        String found = "This site has keys in the prefix '" + prefix + "'";
        homes.get(prefix)
                .ifPresent(home -> SitePlan.require(
                        home.equals(self),
                        found + ", whose home is " + home + ". Nothing was changed."
                                + " Delete them here. Only the home may bring keys."));
        SitePlan.require(
                keepKeys,
                found + ". Nothing was changed. To copy them to all sites, use --keep-keys (keep_keys=true)."
                        + " If they are old copies, such as from a backup, delete them instead:"
                        + " they would bring deleted keys back.");
    }

    public boolean agreesWith(ProposedPlan other) {
        return urls.keySet().equals(other.urls.keySet()) && homes.equals(other.homes);
    }

    public boolean isMetBy(SitePlan plan) {
        return plan.siteOf(cluster).isPresent()
                && plan.sites().keySet().stream().map(SiteId::name).toList().equals(List.copyOf(urls.keySet()))
                && plan.homes().equals(homes);
    }
}
