package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in lists. The section "Listing" of docs/explanation/protocol.md has their rules. */
final class ListMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "a list is not confirmed",
                    5_000,
                    in("LaneKeyListing")
                            .replace("confirmLeaderships(leaders.values(), ballots)", "Future.succeededFuture()")),
            Mutant.of(
                    "a leader lists before it is verified",
                    in("LaneKeyListing").remove("&& leader.leadership().isVerified()")),
            Mutant.of(
                    "a list trusts the keys that were dirty before its query",
                    Scenario.LATE_OWN_ROW,
                    in("LaneKeyListing")
                            .replace(
                                    "dirty = dirtyKeys(leaders.values(), request.prefix(), after)",
                                    "dirty = new TreeSet<>()")),
            Mutant.of(
                    "a list trusts the keys that became dirty during its query",
                    Scenario.EARLY_OWN_ROW,
                    in("LaneKeyListing").remove("dirty.addAll(dirtyKeys(leaders.values(), request.prefix(), after));")),
            Mutant.of(
                    "a list shows expired keys",
                    in("LaneKeyListing").replace("item.expiresAt() <= wallClockMillis", "false")),
            Mutant.of(
                    "a page goes on beyond a lane's incomplete page",
                    in("PageMerger").replace("listed.hasMore() && !listed.items().isEmpty()", "false")),
            Mutant.of(
                    "a page leaves out the partitions that a lane has not served",
                    in("ClusterKeyListing").replace("page.unservedPartitions()::contains", "any -> false")));

    private ListMutants() {}
}
