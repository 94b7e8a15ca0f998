package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;

import io.trivet.core.backup.FencingFloor;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import io.trivet.core.link.LinkRequest;
import io.trivet.core.link.LinkRequestHandler;
import io.trivet.core.link.PullCursor;
import io.trivet.core.link.PullPage;
import io.trivet.core.sharing.PartitionSharing;
import io.trivet.core.sharing.PlanAgreement;
import io.trivet.core.sharing.ProposedPlan;
import io.trivet.core.sharing.PulledRow;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SiteOffer;
import io.trivet.core.sharing.SitePlan;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Schedules in which a site is removed or restored. Most bring an old copy of a key that the other site has deleted and
 * purged (rule rejoin-as-new-site). One touches an old copy (rule expire-or-touch-one-version). The script plays the
 * operators, controllers and links of both sites.
 */
final class RejoinScenarios {
    private static final String KEY = "k";

    private final Site eu = new Site("eu", "1");
    private final Site us = new Site("us", "2");

    private RejoinScenarios() {
        propose(List.of(eu, us), KEY);
        eu.agree(eu, us);
        us.agree(eu, us);
        us.execute(new Operation.Action.Put(Bytes.utf8("old"), "", Operation.Action.NO_TTL));
        eu.pull(us);
    }

    /** The site us is lost. Its operator restores a backup, and forgets to leave out the shared prefix. */
    static Optional<String> restoredWithSharedKeys() {
        RejoinScenarios sites = new RejoinScenarios();
        sites.removeUsAndPurge();
        Site restored = new Site("us", "3");
        restored.execute(new Operation.Action.Put(Bytes.utf8("old"), "", Operation.Action.NO_TTL));
        return sites.rejoin(restored, KEY);
    }

    /** The removed site has kept running with its old plan, and is added again. */
    static Optional<String> removedSiteReturns() {
        RejoinScenarios sites = new RejoinScenarios();
        sites.removeUsAndPurge();
        return sites.rejoin(sites.us, KEY);
    }

    /** The site eu misses two plans before it removes us. So the newest plan still lists both with their old ids. */
    static Optional<String> removedSiteHasNewestPlan() {
        RejoinScenarios sites = new RejoinScenarios();
        for (String added : List.of("a", "b")) {
            propose(List.of(sites.eu, sites.us), KEY, added);
            sites.us.agree(sites.eu, sites.us);
        }
        sites.removeUsAndPurge();
        return sites.rejoin(sites.us, KEY, "b");
    }

    /** The removed home eu keeps running, and then reads the offer of the new home (rule removed-home-gives-up). */
    static Optional<String> removedHomeWrites() {
        Site eu = new Site("eu", "1");
        Site us = new Site("us", "2");
        linkWithHome(eu, eu, us);
        linkWithHome(us, us);
        PlanAgreement.yieldHomes(eu.offer(), List.of(us.offer())).ifPresent(eu::follow);
        return us.increment().isDecline() == eu.increment().isDecline()
                ? Optional.of("the key does not have exactly one home")
                : Optional.empty();
    }

    /**
     * The clock of the copy runs ahead, so the key seems expired there. The home then pulls the copy's row
     * (rule home-owns-expiry-and-numbers).
     */
    static Optional<String> copyWithFastClock() {
        Site home = new Site("eu", "1");
        Site copy = new Site("us", "2");
        linkWithHome(home, home, copy);
        home.execute(new Operation.Action.Put(Bytes.utf8("lease"), "", 5_000));
        copy.pull(home);
        copy.cluster.run(10_000);
        if (copy.hasKey()) {
            return Optional.of("the copy shows an expired key");
        }
        home.pull(copy);
        return home.hasKey() ? Optional.empty() : Optional.of("a key has expired early at its home");
    }

    /**
     * The home moves twice after the backup. Then all sites are lost, and the backup is restored twice
     * (rule restore-skips-plan-versions).
     */
    static Optional<String> allSitesRestored() {
        Site eu = new Site("eu", "1");
        Site us = new Site("us", "2");
        linkWithHome(eu, eu, us);
        int savedVersion = eu.plan.version();
        linkWithHome(us, eu, us);
        linkWithHome(eu, eu, us);
        long highest = eu.increment().fencingNumber();
        for (int minute = 1; minute <= 2; minute++) {
            long floor = FencingFloor.at(
                            Instant.parse("2027-01-01T00:0" + minute + ":00Z").toEpochMilli())
                    .orElseThrow();
            Site home = new Site("eu", "eu " + minute).restore(savedVersion, floor);
            linkWithHome(home, home, new Site("us", "us " + minute).restore(savedVersion, floor));
            if (home.increment().fencingNumber() <= highest) {
                return Optional.of("a fencing number has not risen after restore " + minute);
            }
            highest = home.increment().fencingNumber();
        }
        return Optional.empty();
    }

    /** The site eu keeps the old value alive while us replaces it. The next touch meets the conflict. */
    static Optional<String> touchDuringConflict() {
        RejoinScenarios sites = new RejoinScenarios();
        sites.us.execute(new Operation.Action.Put(Bytes.utf8("new"), "", Operation.Action.NO_TTL));
        sites.eu.cluster.run(1_000);
        for (int touches = 1; touches <= 2; touches++) {
            sites.eu.execute(new Operation.Action.Touch(60_000));
            sites.eu.pull(sites.us);
            sites.us.pull(sites.eu);
            for (Site site : List.of(sites.eu, sites.us)) {
                if (!site.values().equals(List.of("old", "new"))) {
                    return Optional.of("after touch " + touches + ", " + site.name + " has " + site.values());
                }
            }
        }
        return Optional.empty();
    }

    private static void linkWithHome(Site home, Site... sites) {
        propose(List.of(sites), new TreeMap<>(Map.of(KEY, Optional.of(home.name))));
        List.of(sites).forEach(site -> site.agree(sites));
        PartitionSharing.Receipt receipt = new PartitionSharing.Receipt(Ballot.NONE, 1);
        for (SiteId other : home.plan.sitesBesides(home.id())) {
            home.await(home.linkRequests.handle(new LinkRequest.Acknowledge(0, home.plan.hash(), other, receipt)));
        }
    }

    private void removeUsAndPurge() {
        propose(List.of(eu), KEY);
        eu.agree(eu);
        eu.execute(new Operation.Action.Delete());
        eu.cluster.run(eu.cluster.settings().times().retention().purgeGraceMillis() + 1_000);
    }

    private Optional<String> rejoin(Site returning, String... prefixes) {
        try {
            propose(List.of(eu, returning), prefixes);
            eu.agree(eu, returning);
            returning.agree(eu, returning);
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
        // A new id or a new prefix resets the link's cursors.
        eu.pull(returning);
        return eu.hasKey() ? Optional.of("a purged value came back") : Optional.empty();
    }

    private static void propose(List<Site> sites, String... prefixes) {
        SortedMap<String, Optional<String>> homes = new TreeMap<>();
        List.of(prefixes).forEach(prefix -> homes.put(prefix, Optional.empty()));
        propose(sites, homes);
    }

    private static void propose(List<Site> sites, SortedMap<String, Optional<String>> homes) {
        SortedMap<String, List<String>> urls = new TreeMap<>();
        sites.forEach(site -> urls.put(site.name, List.of()));
        sites.forEach(site -> site.store(new ProposedPlan(site.name, site.identity, urls, homes)));
    }

    private static final class Site {
        private final String name;
        private final String identity;
        private final ScriptedCluster cluster = new ScriptedCluster();
        private final ScriptedWorker leader = cluster.worker(A);
        private final LinkRequestHandler linkRequests =
                new LinkRequestHandler(() -> Optional.of(leader.replica()), SiteScenarios.SETTINGS);
        private SitePlan plan = SitePlan.NONE;
        private ProposedPlan proposal = ProposedPlan.NONE;

        Site(String name, String identity) {
            this.name = name;
            this.identity = identity;
            cluster.lead(A);
        }

        Site restore(int savedVersion, long floor) {
            Leader partition = leader.leader();
            await(partition.cache().updateMetadata(metadata -> metadata.withFencingFloorAtLeast(floor)));
            plan = plan.afterRestore(savedVersion);
            return this;
        }

        void store(ProposedPlan wanted) {
            if (wanted.prefixesNewTo(plan).contains(KEY) && hasKey()) {
                wanted.checkExistingKeys(KEY, false);
            }
            proposal = wanted;
        }

        void agree(Site... sites) {
            SortedMap<String, SiteOffer> offers = new TreeMap<>();
            List.of(sites).forEach(site -> offers.put(site.name, site.offer()));
            follow(PlanAgreement.agree(proposal, offers));
        }

        SiteOffer offer() {
            return new SiteOffer(plan, proposal);
        }

        void follow(SitePlan next) {
            plan = next;
            await(linkRequests.handle(new LinkRequest.Install(0, plan, id())));
        }

        void pull(Site source) {
            PullPage page =
                    source.await(source.linkRequests.handle(new LinkRequest.Read(0, plan.hash(), PullCursor.START)));
            page.rows().values().forEach(row -> execute(new PulledRow(plan.hash(), source.id(), 1, row).toAction()));
        }

        /** The shown value comes last. */
        List<String> values() {
            Row row = ((OperationOutcome.Found) await(leader.get(KEY)).outcome())
                    .row()
                    .orElseThrow();
            return SharedKeyRules.storedRow(row.state()).orElseThrow().versions().stream()
                    .map(version -> version.value().bytes().text())
                    .toList();
        }

        boolean hasKey() {
            return ((OperationOutcome.Found) await(leader.get(KEY)).outcome())
                    .row()
                    .isPresent();
        }

        WriteReply increment() {
            return ((OperationOutcome.Done) execute(new Operation.Action.Increment(1))).reply();
        }

        OperationOutcome execute(Operation.Action action) {
            return await(leader.execute(0, KEY, action)).outcome();
        }

        private SiteId id() {
            return plan.siteOf(identity).orElseThrow();
        }

        private <T> T await(Future<T> step) {
            cluster.run(50);
            if (!step.succeeded()) {
                throw new IllegalStateException("A step has not succeeded at the site " + name, step.cause());
            }
            return step.result();
        }
    }
}
