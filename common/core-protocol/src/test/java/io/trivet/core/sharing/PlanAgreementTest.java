package io.trivet.core.sharing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PlanAgreementTest {
    private final SortedMap<String, SiteOffer> offers = new TreeMap<>();

    private void propose(String site, String cluster, String home, String... sites) {
        SortedMap<String, List<String>> urls = new TreeMap<>();
        Stream.of(sites).forEach(name -> urls.put(name, List.of("https://" + name + ".from." + site)));
        propose(new ProposedPlan(site, cluster, urls, new TreeMap<>(Map.of("locks/", Optional.of(home)))));
    }

    private void propose(ProposedPlan proposal) {
        SitePlan plan = offers.getOrDefault(proposal.self(), SiteOffer.NONE).plan();
        offers.put(proposal.self(), SiteOffer.decode(new SiteOffer(plan, proposal).encode()));
    }

    private SitePlan agree(String site) {
        ProposedPlan wanted = offers.get(site).proposal();
        SortedMap<String, SiteOffer> asked = new TreeMap<>();
        wanted.urls().keySet().forEach(name -> asked.put(name, offers.getOrDefault(name, SiteOffer.NONE)));
        SitePlan plan = PlanAgreement.agree(wanted, asked);
        offers.put(site, new SiteOffer(plan, wanted));
        return plan;
    }

    private void proposeAtBoth(String home) {
        propose("eu", "1", home, "eu", "us");
        propose("us", "2", home, "eu", "us");
    }

    private void assertAgreed(String versionAndSites) {
        SitePlan plan = agree("eu");
        assertEquals(versionAndSites, plan.version() + " " + plan.sites().keySet());
        assertEquals(plan, agree("us"));
        assertEquals(plan, agree("eu"));
    }

    private void assertWaits(String site, String reason) {
        String message =
                assertThrows(IllegalArgumentException.class, () -> agree(site)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @BeforeEach
    void link() {
        proposeAtBoth("eu");
        assertAgreed("1 [eu.1, us.1]");
    }

    @Test
    void aChangeWaitsForEverySite() {
        propose("us", "2", "us", "eu", "us");
        assertWaits("us", "The site eu has other sites or prefixes");
        propose("eu", "1", "us", "eu", "us");
        assertAgreed("2 [eu.1, us.1]");
    }

    @Test
    void aRestoredSiteJoinsUnderANewId() {
        offers.remove("us");
        assertWaits("eu", "The site us has no plan yet");
        propose("us", "3", "eu", "eu", "us");
        assertAgreed("2 [eu.1, us.2]");
    }

    @Test
    void aWrongUrlIsNoticed() {
        offers.put("us", offers.get("eu"));
        assertWaits("eu", "leads to the site eu");
    }

    @Test
    void aRemovedSiteMustLeaveBeforeItReturns() {
        propose("us", "2", "us", "us");
        agree("us");
        proposeAtBoth("us");
        assertWaits("us", "The site eu was unlinked");
        assertWaits("eu", "The site eu was unlinked");

        offers.put("eu", offers.get("eu").alone("1"));
        assertTrue(agree("eu").isEmpty());
        proposeAtBoth("us");
        assertAgreed("3 [eu.3, us.1]");
    }

    private Optional<SitePlan> yieldHomes(String site) {
        return PlanAgreement.yieldHomes(offers.get(site), offers.values());
    }

    @Test
    void aRemovedHomeYieldsOnceAndMustStillLeave() {
        propose("us", "2", "us", "us");
        assertEquals(Optional.empty(), yieldHomes("eu"));
        agree("us");
        SitePlan yielded = yieldHomes("eu").orElseThrow();
        assertEquals(Map.of("locks/", Optional.of("us")), yielded.homes());
        offers.put("eu", new SiteOffer(yielded, offers.get("eu").proposal()));
        assertEquals(Optional.empty(), yieldHomes("eu"));

        proposeAtBoth("eu");
        assertWaits("eu", "was unlinked");
        assertWaits("us", "was unlinked");
        offers.put("eu", offers.get("eu").alone("1"));
        proposeAtBoth("eu");
        assertAgreed("4 [eu.4, us.1]");
    }

    @Test
    void aReplacedHomeDoesNotYieldToItsOwnName() {
        SiteOffer replaced = offers.remove("eu");
        propose("eu", "3", "eu", "eu", "us");
        assertAgreed("2 [eu.2, us.1]");
        offers.put("eu", replaced);
        assertEquals(
                Map.of("locks/", Optional.of("us")),
                yieldHomes("eu").orElseThrow().homes());
    }

    @Test
    void aSiteThatHasLeftTakesNoHomeAway() {
        offers.put("us", offers.get("us").alone("2"));
        assertEquals(Optional.empty(), yieldHomes("eu"));
        propose("us", "2", "us", "us");
        agree("us");
        assertEquals(Optional.empty(), yieldHomes("eu"));
    }

    @Test
    void aRemovedSiteTakesNoHomeAway() {
        propose("eu", "1", "eu", "eu");
        propose("us", "2", "us", "us");
        agree("eu");
        agree("us");
        assertEquals(Optional.empty(), yieldHomes("eu"));
    }

    @Test
    void aSiteThatHasLeftUnnoticedGetsANewId() {
        offers.put("us", offers.get("us").alone("2"));
        proposeAtBoth("eu");
        assertAgreed("3 [eu.1, us.3]");
    }

    @Test
    void twoSitesThatHaveRemovedEachOtherDoNotMerge() {
        propose("eu", "1", "eu", "eu");
        propose("us", "2", "us", "us");
        agree("eu");
        agree("us");
        proposeAtBoth("eu");
        assertWaits("eu", "was unlinked");
    }

    @Test
    void aSiteFollowsAnotherWithoutReachingTheThird() {
        Map.of("eu", "1", "us", "2", "ap", "3")
                .forEach((site, cluster) -> propose(site, cluster, "eu", "eu", "us", "ap"));
        assertEquals(Optional.empty(), PlanAgreement.adopt(offers.get("us"), List.of(offers.get("eu"))));
        SitePlan plan = agree("eu");
        assertEquals(Optional.of(plan), PlanAgreement.adopt(offers.get("us"), List.of(offers.get("eu"))));
    }
}
