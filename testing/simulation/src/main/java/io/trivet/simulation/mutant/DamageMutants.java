package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in how a repair treats a row that is newer than the leader's. */
final class DamageMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "D1: every newer row counts as an orphan",
                    Scenario.LOST_ROW,
                    in("KeyRepair").replace("return mayBeLost ?", "return false ?")),
            Mutant.of(
                    "D1: silence counts as evidence for an orphan",
                    Scenario.DAMAGE_WITH_SILENT_VOTER,
                    in("OrphanCheck").replace(".otherwise(Finding.IN_DOUBT)", ".otherwise(Finding.ORPHAN)")),
            Mutant.of(
                    "D1: a lost purge counts as damage",
                    Scenario.LOST_PURGE,
                    in("OrphanCheck").remove("&& !missedPurge")),
            Mutant.of(
                    "D1: a row in doubt is settled",
                    Scenario.ORPHAN_IN_DOUBT,
                    in("KeyRepair").remove("hasLeftRowsInDoubt = true;")),
            Mutant.of(
                    "D2: a damaged replica trusts its rows when it leads again",
                    Scenario.REVERTED_ROW,
                    in("PartitionReplica").remove("storage.commit(acceptor.markDamaged());")),
            Mutant.of(
                    "D3: a leader fills a new replica without checking its own rows",
                    Scenario.DAMAGE_WITH_REPLACED_VOTER,
                    in("JoiningReplicaSync").replace("if (others.isEmpty())", "if (true)")),
            Mutant.of(
                    "D3: a replica change keeps an older one of the rows in doubt",
                    Scenario.TWO_ROWS_IN_DOUBT,
                    in("KeyRepair").replace("check.newestRow().orElse(stored)", "stored")),
            Mutant.of(
                    "D3: a replica change leaves a row in doubt",
                    Scenario.DAMAGE_WITH_REPLACED_VOTER,
                    in("KeyRepair").replace("proposer.config().isJoint()", "false")));

    private DamageMutants() {}
}
