package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in lists. */
final class ListMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "confirm-lists-at-gateway: a list is not confirmed",
                    in("ListProof").remove("&& Quorum.of(config).isReachedBy(this::isSupportedBy)")),
            Mutant.of(
                    "confirm-lists-at-gateway: a higher promise confirms a list",
                    Scenario.LIST_BY_REPLACED_LEADER,
                    in("ListProof").remove("&& !vote.promise.isAbove(ballot)")),
            Mutant.of(
                    "confirm-lists-at-gateway: the old voters confirm a list during a change",
                    Scenario.LIST_AFTER_COMPLETED_CHANGE,
                    in("ListProof").replace("Quorum.of(config)", "new Quorum.Majority(config.voters())")),
            Mutant.of(
                    "check-fence-before-confirming: a replaced process confirms a list",
                    Scenario.LIST_WITH_REPLACED_WITNESS,
                    in("LaneScan").remove(".compose(read -> lane.storage().checkFence())")),
            Mutant.of(
                    "confirm-in-leaders-epoch: the voters of an outdated map confirm a list",
                    Scenario.LIST_WITH_OUTDATED_MAP,
                    in("ListProof").replace("isInEpoch(leaders) ?", "true ?")),
            Mutant.of(
                    "report-only-won-ballots: a lane reports the ballot of an unfinished renewal",
                    Scenario.LIST_BEFORE_RENEWAL_ENDS,
                    in("LeaderGroup").replace("leader.leadership().isPaused()", "false")),
            Mutant.of(
                    "report-only-won-ballots: a leader votes for itself although its replica has promised more",
                    Scenario.LIST_OUTVOTED_BY_OWN_REPLICA,
                    in("LeaderGroup").replace("ballot.equals(lane.usablePromise(partition))", "true")),
            Mutant.of(
                    "list-only-when-verified: a leader lists before it is verified",
                    Scenario.LIST_BY_UNVERIFIED_LEADER,
                    in("LeaderGroup").remove("&& leader.leadership().isVerified()")),
            Mutant.of(
                    "read-dirty-keys-again: a list trusts the keys that were dirty before its query",
                    Scenario.LATE_OWN_ROW,
                    in("StoredKeys").insertBefore("Future<ListPage> stored =", "dirty.clear();")),
            Mutant.of(
                    "read-dirty-keys-again: a list trusts the keys that became dirty during its query",
                    Scenario.EARLY_OWN_ROW,
                    in("StoredKeys").remove("dirty.addAll(leaders.dirtyKeys(span));")),
            Mutant.of(
                    "show-no-expired-value: a list shows expired keys",
                    in("LaneScan").remove("|| hasExpired(listed)")),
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
                    in("LaneScan").replace("of(leaders.latestWallClockMillis())", "of(leaders.ownWallClockMillis())")),
            Mutant.of(
                    "stored-time-needs-comparison: a list leaves out a value that an orphan renews",
                    Scenario.RENEWAL_IN_ORPHAN,
                    in("LeaderMaintenance").replace("restamp.covers(now)", "true")),
            Mutant.of(
                    "stored-time-needs-comparison: a leader only pretends to restamp the expiring values",
                    Scenario.LIST_WITHOUT_A_REPLICA,
                    in("ExpiringValueRestamp").replace("queue.overwriteOrphan()", "Future.<Void>succeededFuture()")),
            Mutant.of(
                    "stored-time-needs-comparison: a list needs a tombstone for each value while a replica is down",
                    Scenario.LIST_WITHOUT_A_REPLICA,
                    in("LeaderMaintenance").remove("|| restamp.covers(now)")),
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
                    "stored-time-changes-marks: a snapshot uses a folder that was loaded after its moment",
                    Scenario.EXPIRY_BEFORE_LOAD,
                    in("LaneScan").replace("snapshots.limitCutoff(request, cached.loadedAt())", "cached.loadedAt()")),
            Mutant.of(
                    "pages-skip-no-key: a list skips a folder whose first keys are absent",
                    Scenario.FOLDER_BEHIND_DELETED_KEYS,
                    in("PageScan").replace("isListed ?", "true ?")),
            Mutant.of(
                    "pages-skip-no-key: a page goes on beyond a lane's incomplete page",
                    in("PageMerger").remove("endAt(pageEnd);")),
            Mutant.of(
                    "pages-skip-no-key: a page leaves out the partitions that a lane has not served",
                    in("ClusterKeyListing").replace("if (unlisted.isEmpty())", "if (true)")),
            Mutant.of(
                    "list-the-marked-state: a snapshot shows a write that overtakes its read",
                    Scenario.WRITE_DURING_SNAPSHOT_READ,
                    in("LaneScan").replace("replaced.getOrDefault(key, present)", "present")),
            Mutant.of(
                    "mark-needs-same-leader: a snapshot survives a failover",
                    Scenario.FAILOVER_AFTER_MARK,
                    in("LaneSnapshots").replace("mark.group.isUnchanged()", "true")),
            Mutant.of(
                    "prove-expiry-at-mark: a snapshot shows expired keys",
                    Scenario.EXPIRY_BEFORE_MARKS,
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
                    in("LaneScan").replace("request.snapshotId() == LaneQuery.ESTIMATE", "false")));

    /** Runs with transactions have the most snapshots, and also check their order among the transactions. */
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
                    in("LaneScan").remove("replaced.keySet().stream().filter(this::isInPage).forEach(doubtful::add);")),
            Mutant.of(
                    "list-the-marked-state: a second change overrides a key that was absent",
                    in("LaneSnapshots")
                            .replace(
                                    "!replaced.containsKey(key);",
                                    "replaced.getOrDefault(key, Optional.empty()).isEmpty();")),
            Mutant.of(
                    "list-the-marked-state: a snapshot keeps the state before the last change",
                    Scenario.WRITES_AFTER_MARK,
                    in("LaneSnapshots").remove("&& !replaced.containsKey(key)")));

    private ListMutants() {}
}
