package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in how a leader treats a damaged replica. */
final class DamageMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "load-with-a-witness: a verified leader ignores its witness",
                    in("KeyLearner")
                            .remove("&& witness.equals(new ReplicaResponse.Stamp(rows.first().map(Row::stamp)))")),
            Mutant.of(
                    "load-with-a-witness: a newer row supports the row of the leader",
                    in("Witness").replace("own.isPresent() && !other.get().isAbove(own.get())", "true")),
            Mutant.of(
                    "load-with-a-witness: a removed replica is a witness",
                    Scenario.REMOVED_WITNESS,
                    in("Acceptor").remove("&& !hasItsRows()")),
            Mutant.of(
                    "compare-before-watermark: a voter without a row supports an old row",
                    Scenario.DAMAGED_LEADER,
                    in("Witness").replace("own.filter(stamp -> wasOnAllVoters(stamp, metadata)).isEmpty()", "true")),
            Mutant.of(
                    "compare-before-watermark: the highest stamp always wins",
                    Scenario.DAMAGED_LEADER,
                    in("RowVote").replace("return purged ?", "return false ?")),
            Mutant.of(
                    "compare-before-watermark: the watermark passes a missed write",
                    Scenario.MISSED_WRITE_BEFORE_PURGE,
                    in("ExpirySweep")
                            .remove(".compose(isEverywhere -> compareAllReplicas(tombstone).map(isEverywhere))")),
            Mutant.of(
                    "compare-before-watermark: a lost purge counts as damage",
                    Scenario.LOST_PURGE,
                    in("RowVote").remove("&& newest().filter(metadata::covers).isEmpty()")),
            Mutant.of(
                    "refuse-keys-in-doubt: one row outvotes one absence",
                    Scenario.KEY_IN_DOUBT,
                    in("RowVote")
                            .replace("!proposer.isQuorum(readable()) || isTied()", "!proposer.isQuorum(readable())")),
            Mutant.of(
                    "refuse-keys-in-doubt: a doubt is resolved without a late voter",
                    Scenario.DOUBT_WITH_LATE_VOTER,
                    in("KeyLearner").remove("&& vote.lacksOnlyUnreachableVoters()")),
            Mutant.of(
                    "refuse-keys-in-doubt: the keys in doubt fill the cache",
                    Scenario.MANY_KEYS_IN_DOUBT,
                    in("KeyCache").remove("|| failedToLoad(queue)")),
            Mutant.of(
                    "unreadable-is-not-absent: an unreadable row counts as absent",
                    Scenario.KEY_IN_DOUBT,
                    in("Acceptor")
                            .replace(
                                    "new ReplicaResponse.Unreadable(damaged.key().orElseThrow())",
                                    "new ReplicaResponse.Rows(List.of(Optional.empty()))")),
            Mutant.of(
                    "compare-all-after-damage: a damaged leader goes on listing its rows",
                    Scenario.LIST_AFTER_DAMAGE,
                    in("NewLeaderVerification").replace("comparesAllRows ?", "false ?")),
            Mutant.of(
                    "compare-all-after-damage: a damaged replica trusts its rows when it leads again",
                    Scenario.LIST_AFTER_DAMAGE_AND_ELECTION,
                    in("PartitionReplica").remove("storage.commit(acceptor.markDamaged());")),
            Mutant.of(
                    "copy-with-a-witness: a sync copies rows without a witness",
                    Scenario.SYNC_FROM_DAMAGED_LEADER,
                    in("CheckedPage").replace("!proposer.witness().exists()", "true")),
            Mutant.of(
                    "sync-last-good-row: an unreadable row prevents a sync",
                    Scenario.SYNC_FROM_DAMAGED_LEADER,
                    in("KeyInDoubtException").replace("doubt.lacksOnlyLeavingVoters", "false")),
            Mutant.of(
                    "sync-last-good-row: a sync copies a row that may be purged",
                    Scenario.RESOLVED_DOUBT,
                    in("RowVote").replace("&& !mayBePurged();", ";")));

    private DamageMutants() {}
}
