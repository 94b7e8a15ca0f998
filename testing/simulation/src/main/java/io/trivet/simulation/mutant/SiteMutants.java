package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs that make linked sites lose, revive or misorder writes. */
final class SiteMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "keep-concurrent-versions: the last writer wins",
                    in("SharedRow")
                            .replace(
                                    "Stream.concat(own, unseen)",
                                    "Stream.concat(own, unseen).max(Version.ORDER).stream()")),
            Mutant.of(
                    "count-by-fencing-number: a write counts from the key's own clock",
                    in("SharedKeyRules")
                            .replace(
                                    "replace(read(before), count,",
                                    "replace(read(before), prefix.home().isPresent() ? count : read(before)"
                                            + ".clock().count(partition.self()) + 1,")),
            Mutant.of(
                    "count-by-fencing-number: a new row inherits a clock",
                    in("SharedKeyRules")
                            .replace(
                                    "? SharedRow.NONE :",
                                    "? new SharedRow(partition.plan().sites().keySet().stream().map(site ->"
                                            + " VectorClock.NONE.raise(site, state.fencingNumber()))"
                                            + ".reduce(VectorClock.NONE, VectorClock::merge),"
                                            + " VectorClock.NONE, List.of()) :")),
            Mutant.of(
                    "expire-or-touch-one-version: a touch makes no new version",
                    in("WriteBatchApplier")
                            .replace("KeyClock(number, versions.get())", "KeyClock(number, state.clock().shared())")),
            Mutant.of(
                    "expire-or-touch-one-version: a touch replaces all versions",
                    Scenario.TOUCH_DURING_CONFLICT,
                    in("SharedKeyRules").replace("version.value().equals(before.content())", "true")),
            Mutant.of(
                    "expire-or-touch-one-version: a touch gives its version a new time",
                    Scenario.TOUCH_DURING_CONFLICT,
                    in("SharedKeyRules")
                            .replace("Origin(self, count, writtenAt)", "Origin(self, count, Long.MAX_VALUE)")),
            Mutant.of(
                    "expire-or-touch-one-version: an expiry removes all versions",
                    in("SharedKeyRules")
                            .replace(
                                    "mayExpire && version.isExpired(wallClockMillis)",
                                    "mayExpire && row.versions().stream()"
                                            + ".anyMatch(any -> any.isExpired(wallClockMillis))")),
            Mutant.of(
                    "drop-only-covered-versions: a merge always stores a row",
                    in("SharedKeyRules").replace("merged.equals(own)", "false")),
            Mutant.of(
                    "drop-only-covered-versions: a merge stores no tombstone for an absent key",
                    in("SharedKeyRules")
                            .replace(
                                    "merged.equals(own)",
                                    "merged.equals(own) || own.equals(SharedRow.NONE) && theirs.versions().isEmpty()")),
            Mutant.of(
                    "forward-rows-of-all-sites: a site sends only the rows that it has written",
                    in("PullPageBuilder")
                            .replace("!shared.equals(SharedRow.NONE)", "shared.clock().count(sharing.self()) > 0")),
            Mutant.of(
                    "copy-with-a-witness: a scan for a linked site has no witness",
                    Scenario.PULL_FROM_DAMAGED_LEADER,
                    in("PullPageBuilder").replace("witness.exists()", "false")),
            Mutant.of(
                    "round-misses-no-change: a replaced leader answers",
                    Scenario.PULL_FROM_REPLACED_LEADER,
                    in("LinkRequestHandler").replace("leader.confirmation().request()", "Future.succeededFuture()")),
            Mutant.of(
                    "round-misses-no-change: an unverified leader answers",
                    Scenario.PULL_FROM_UNVERIFIED_LEADER,
                    in("LinkRequestHandler").remove("&& leader.leadership().isVerified()")),
            Mutant.of(
                    "round-misses-no-change: a scan misses the keys that only the cache has",
                    Scenario.SHARED_ROW_ONLY_IN_CACHE,
                    in("PullPageBuilder").remove("stored = cache.storeAllLocally();")),
            Mutant.of(
                    "round-misses-no-change: a scan skips the cursor's own ballot",
                    in("PullPageBuilder")
                            .replace("!stored.stamp().ballot().isBelow(", "stored.stamp().ballot().isAbove(")),
            Mutant.of(
                    "round-misses-no-change: an interrupted scan counts for all keys",
                    in("PullCursor").remove("key.compareTo(part.end) < 0 &&")),
            Mutant.of(
                    "forward-rows-of-all-sites: a site gets no row back that it has once written",
                    in("SharedRow").replace("clock.counts().keySet().equals(Set.of(site))", "clock.count(site) > 0")),
            Mutant.of(
                    "round-misses-no-change: a log hides that it has overflowed",
                    in("SharedKeyLog").remove("&& cursor.sequence() >= evicted")),
            Mutant.of(
                    "round-misses-no-change: the cursor is stored before the rows are merged",
                    in("SiteLink")
                            .replace(
                                    "return mergeAll(response)",
                                    "mergeAll(response); return Future.succeededFuture()")),
            Mutant.of(
                    "round-misses-no-change: an incomplete page ends a round",
                    in("LinkProgress")
                            .replace("page.complete() ? response.round() : before.round", "response.round()")),
            Mutant.of(
                    "round-misses-no-change: a new prefix keeps the cursors",
                    in("LinkProgress").replace("plan.hasPrefixAfter(planVersion)", "false")),
            Mutant.of(
                    "purge-only-with-receipts: a tombstone is purged by its age",
                    in("TombstonePurge").replace("!key.mayPurge(tombstone)", "false")),
            Mutant.of(
                    "purge-only-with-receipts: a receipt counts before its round is complete",
                    in("SiteLink").replace("progress.roundUnderPlan() >= report.round", "true")),
            Mutant.of(
                    "refuse-rounds-before-receipt: pages from before a purge are merged",
                    Scenario.LATE_PAGE,
                    in("SharedKeyRules")
                            .replace("pulled.round() >= partition.receiptOf(pulled.source()).round()", "true")),
            Mutant.of(
                    "link-only-equal-plans: a source answers under another plan",
                    in("LinkRequestHandler").replace("sharing -> sharing.planHash() == planHash", "sharing -> true")),
            Mutant.of(
                    "link-only-equal-plans: pages of an earlier plan are merged",
                    Scenario.PAGE_OF_PREVIOUS_PLAN,
                    in("SharedKeyRules").replace("pulled.planHash() == partition.planHash()", "true")),
            Mutant.of(
                    "rejoin-as-new-site: a restored site keeps its id",
                    in("SitePlan")
                            .replace(
                                    "known = siteOf(cluster)",
                                    "known = sites.keySet().stream().filter(id -> id.name().equals(name)).findAny()")),
            Mutant.of(
                    "rejoin-as-new-site: a restored site keeps its rows",
                    Scenario.RESTORED_WITH_SHARED_KEYS,
                    in("ProposedPlan").replace("require(keepKeys,", "require(true,")),
            Mutant.of(
                    "rejoin-as-new-site: a removed site returns with its rows",
                    Scenario.REMOVED_SITE_RETURNS,
                    in("PlanAgreement").replace("!interrupted", "true")),
            Mutant.of(
                    "rejoin-as-new-site: a site that has gone on alone keeps its id",
                    Scenario.REMOVED_SITE_HAS_NEWEST_PLAN,
                    in("PlanAgreement").replace("remaining(newest, offers)", "newest.sites()")),
            Mutant.of(
                    "new-home-waits: a new home writes at once",
                    in("SharedKeyRules").remove("&& partition.homeUpTo() >= prefix.homeSince()")),
            Mutant.of(
                    "new-home-waits: rounds under an earlier plan suffice for a new home",
                    in("PartitionSharing")
                            .replace(
                                    "purged, new TreeMap<>())",
                                    "purged, present.map(PartitionSharing::receipts).orElse(new TreeMap<>()))")),
            Mutant.of(
                    "new-home-waits: a round does not wait for the writes under the previous plan",
                    Scenario.WRITE_UNDER_PREVIOUS_PLAN,
                    in("LinkRequestHandler").remove("planIsNew ||")),
            Mutant.of(
                    "new-home-waits: a round does not wait for intents",
                    Scenario.COMMITTED_INTENT_IN_ROUND,
                    in("PullPageBuilder")
                            .replace(
                                    "awaitIntent(key).compose(ended -> cache.read(key))",
                                    "Future.succeededFuture(row)")),
            Mutant.of(
                    "new-home-waits: a condition holds on a copy",
                    in("IntentApplier").replace("!batch.isAtHome()", "false")),
            Mutant.of(
                    "home-owns-expiry-and-numbers: other sites expire the keys of a home",
                    Scenario.COPY_WITH_FAST_CLOCK,
                    in("SharedKeyRules").replace("prefix.home().isEmpty() || isAtHome()", "true")),
            Mutant.of(
                    "home-owns-expiry-and-numbers: a new home continues with its own fencing numbers",
                    in("SharedKeyRules").remove("firstNumberOf(prefix.homeSince()) +")),
            Mutant.of(
                    "home-owns-expiry-and-numbers: a new row forgets the purged numbers of its home",
                    in("PartitionSharing").replace("hasHome(key) ? withHomeNumbers(metadata) : metadata", "metadata")),
            Mutant.of(
                    "wait-for-session-token: a request does not wait for its token",
                    in("CausalRequest").replace("await(token.site, token.round)", "Future.<Void>succeededFuture()")),
            Mutant.of(
                    "wait-for-session-token: a token names the current round",
                    in("CausalRequest").replace("round + 1", "round")),
            Mutant.of(
                    "wait-for-causes: a read does not wait for the row's causes",
                    in("CausalRequest").replace("plan.hasRemoved(round.getKey())", "true")),
            Mutant.of(
                    "removed-home-gives-up: a removed home keeps writing",
                    Scenario.REMOVED_HOME_WRITES,
                    in("PlanAgreement").replace("homes.equals(plan.homes())", "true")),
            Mutant.of(
                    "restore-skips-plan-versions: restored sites go on from the plan of their backup",
                    Scenario.ALL_SITES_RESTORED,
                    in("SitePlan").replace("savedVersion + VERSIONS_AFTER_BACKUP", "savedVersion")),
            Mutant.of(
                    "restore-skips-plan-versions: a second restore repeats the numbers of the first",
                    Scenario.ALL_SITES_RESTORED,
                    in("SharedKeyRules").remove("+ restoreFloor / RESTORE_FLOOR_DIVISOR")));

    private SiteMutants() {}
}
