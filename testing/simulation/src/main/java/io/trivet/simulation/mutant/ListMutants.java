package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in lists. */
final class ListMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "confirm-every-read: a list is not confirmed",
                    Scenario.LIST_BY_REPLACED_LEADER,
                    in("LaneKeyListing").replace("leaders.confirm()", "Future.succeededFuture()")),
            Mutant.of(
                    "list-only-when-verified: a leader lists before it is verified",
                    in("LeaderGroup").remove("&& leader.leadership().isVerified()")),
            Mutant.of(
                    "read-dirty-keys-again: a list trusts the keys that were dirty before its query",
                    Scenario.LATE_OWN_ROW,
                    in("StoredKeys").insertBefore("Future<ListPage> own =", "doubtful.clear();")),
            Mutant.of(
                    "read-dirty-keys-again: a list trusts the keys that became dirty during its query",
                    Scenario.EARLY_OWN_ROW,
                    in("StoredKeys").remove("doubtful.addAll(leaders.dirtyKeys(span));")),
            Mutant.of(
                    "show-no-expired-value: a list shows expired keys",
                    in("LaneKeyListing").replace("item.expiresAt() <= wallClockMillis", "false")),
            Mutant.of(
                    "follow-the-stored-time: a leader judges expiry only by its own clock",
                    Scenario.READ_UNDER_SLOWER_CLOCK,
                    in("Leadership").replace("Math.max(clock, Math.min(expiredUpTo,", "(Math.min(clock,")),
            Mutant.of(
                    "follow-the-stored-time: a leader reads a value before it knows the time of the partition",
                    Scenario.READ_UNDER_SLOWER_CLOCK,
                    in("ChosenRow").replace("!cache.isKnown(PartitionMetadata.KEY)", "false")),
            Mutant.of(
                    "follow-the-stored-time: a leader lists before it knows the time of the partition",
                    Scenario.LIST_UNDER_SLOWER_CLOCK,
                    in("LeaderMaintenance")
                            .remove(".compose(verified -> loadMetadata())")
                            .andIn("LeaderGroup")
                            .remove("&& knowsMetadata")),
            Mutant.of(
                    "follow-the-stored-time: a list judges expiry by the clock of its node",
                    Scenario.LIST_UNDER_SLOWER_CLOCK,
                    in("LaneKeyListing").replace("leaders.latestWallClockMillis()", "scheduler.wallClockMillis()")),
            Mutant.of(
                    "stored-time-needs-comparison: a list leaves out a value that an orphan renews",
                    Scenario.RENEWAL_IN_ORPHAN,
                    in("LeaderMaintenance").replace("antiEntropy.hasRemovedOrphans()", "true")),
            Mutant.of(
                    "stored-time-needs-comparison: a list overlooks the orphan of a leader in between",
                    Scenario.ORPHAN_BETWEEN_BALLOTS,
                    in("Leadership").remove("uninterruptedSince = ballot();")),
            Mutant.of(
                    "stored-time-needs-comparison: a list needs a comparison after each renewal of the ballot",
                    Scenario.LIST_AFTER_BALLOT_RENEWAL,
                    in("Leadership").replace("own.isBelow(uninterruptedSince)", "own.isBelow(ballot())")),
            Mutant.of(
                    "limit-the-stored-time: a leader follows any time of the partition",
                    Scenario.EXPIRY_FROM_THE_FUTURE,
                    in("Leadership").replace("clock + Scheduler.MAX_CLOCK_SKEW_MILLIS", "Long.MAX_VALUE")),
            Mutant.of(
                    "limit-the-stored-time: a partition keeps a time from the future",
                    Scenario.EXPIRY_FROM_THE_FUTURE,
                    in("LeaderMaintenance").remove(".compose(loaded -> correctExpiryFromTheFuture())")),
            Mutant.of(
                    "stored-time-changes-marks: a snapshot ignores an expiry between its marks",
                    Scenario.EXPIRY_BETWEEN_MARKS,
                    in("LaneSnapshots").remove("changed |= endsValues(key, next);")),
            Mutant.of(
                    "stored-time-changes-marks: other lists change a mark during its hold",
                    Scenario.LIST_DURING_HOLD,
                    in("LaneSnapshots").replace("any -> endsValues(key, next)", "any -> false")),
            Mutant.of(
                    "stored-time-changes-marks: a snapshot lacks a value that has expired after its moment",
                    Scenario.EXPIRY_AFTER_MARKS,
                    in("LaneSnapshots").replace("mark == null ? expiryCutoff", "true ? expiryCutoff")),
            Mutant.of(
                    "pages-skip-no-key: a page goes on beyond a lane's incomplete page",
                    in("PageMerger").replace("listed.hasMore() && !listed.items().isEmpty()", "false")),
            Mutant.of(
                    "pages-skip-no-key: a page leaves out the partitions that a lane has not served",
                    in("ClusterKeyListing").replace("page.unservedPartitions()::contains", "any -> false")),
            Mutant.of(
                    "list-the-marked-state: a snapshot shows a write that overtakes its read",
                    Scenario.WRITE_DURING_SNAPSHOT_READ,
                    in("LaneKeyListing").replace("replaced.getOrDefault(key, present)", "present")),
            Mutant.of(
                    "mark-needs-same-leader: a snapshot survives a failover",
                    Scenario.FAILOVER_AFTER_MARK,
                    in("LaneSnapshots").replace("mark.group.isUnchanged()", "true")),
            Mutant.of(
                    "prove-expiry-at-mark: a snapshot shows expired keys",
                    in("LaneSnapshots").replace("state.isExpired(wallClockMillis)", "false")),
            Mutant.of(
                    "prove-expiry-at-mark: a snapshot lacks a key that was renewed in time",
                    Scenario.RENEWAL_DURING_MARK,
                    in("LaneSnapshots").replace("next.writtenAt() >= expired.expiresAt()", "true")),
            Mutant.of(
                    "rest-after-hold: a lane does not rest after a snapshot's hold",
                    Scenario.ENDLESS_HOLDS,
                    in("LaneSnapshots").remove("&& scheduler.nowMillis() >= nextHoldAt")),
            Mutant.of(
                    "rest-after-hold: a lane forgets the rest that it has postponed",
                    Scenario.ENDLESS_HOLDS,
                    in("LaneSnapshots").remove("+ postponedMillis")),
            Mutant.of(
                    "hold-renewals-briefly: a snapshot holds renewals like other writes",
                    Scenario.RENEWAL_DURING_HOLD,
                    in("LaneSnapshots").replace("renews &&", "false &&")),
            Mutant.of(
                    "hold-expiry-briefly: an expiry waits for the whole hold",
                    Scenario.EXPIRY_DURING_HOLD,
                    in("LaneSnapshots").replace("group.env().timeLimits().blockedMillis()", "MAX_HOLD_MILLIS")),
            Mutant.of(
                    "estimate-without-waiting: the estimate of a snapshot's size waits for intents",
                    Scenario.ESTIMATE_DURING_INTENT,
                    in("LaneKeyListing").replace("request.snapshotId() == LaneQuery.ESTIMATE", "false")));

    /** Only runs with transactions check that the reads of a snapshot have one moment. */
    static final List<Mutant> ACROSS_KEYS = List.of(
            Mutant.of(
                    "unchanged-in-one-round: a snapshot needs only one unchanged lane",
                    in("ClusterKeyListing").replace("allMatch(Answer::unchanged)", "anyMatch(Answer::unchanged)")),
            Mutant.of(
                    "unchanged-in-one-round: a snapshot ignores changes between its marks",
                    Scenario.WRITES_BETWEEN_MARKS,
                    in("LaneSnapshots").remove("changed |= isFirstChange;")),
            Mutant.of(
                    "intent-counts-as-change: a snapshot ignores intents",
                    in("LaneSnapshots").remove("changed = true;")),
            Mutant.of(
                    "list-the-marked-state: a snapshot trusts the database for changed keys",
                    Scenario.WRITES_AFTER_MARK,
                    in("LaneKeyListing")
                            .remove("replaced.keySet().stream().filter(span::contains).forEach(changed::add);")),
            Mutant.of(
                    "list-the-marked-state: a snapshot keeps the state before the last change",
                    Scenario.WRITES_AFTER_MARK,
                    in("LaneSnapshots").remove("&& !replaced.containsKey(key)")));

    private ListMutants() {}
}
