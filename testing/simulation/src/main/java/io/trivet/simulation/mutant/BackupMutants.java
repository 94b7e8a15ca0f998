package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs that make a backup differ from its moment, or let fencing numbers fall after a restore. */
final class BackupMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "check-after-the-moment: the check ignores changes",
                    in("BackupSession").replace("changed = !outdated.isEmpty()", "changed = false")),
            Mutant.of(
                    "check-after-the-moment: the check does not confirm the leadership",
                    Scenario.BACKUP_OF_REPLACED_LEADER,
                    in("BackupSession")
                            .replace("changed ? Future.succeededFuture()", "true ? Future.succeededFuture()")),
            Mutant.of(
                    "check-after-the-moment: a backup survives a cache invalidation",
                    Scenario.BACKUP_OF_INTERRUPTED_LEADER,
                    in("Leader").replace("observers().clear(); confirmation.failAll();", "confirmation.failAll();")),
            Mutant.of(
                    "note-sent-and-chosen-rows: a key is noted only when its row is chosen",
                    Scenario.UNCHOSEN_ROW_IN_BACKUP_PAGE,
                    in("BackupSession").remove("note(key, row.state().variableBytes());")),
            Mutant.of(
                    "note-sent-and-chosen-rows: a key is noted only when its row is sent",
                    in("BackupSession").remove("note(key, chosen.state().variableBytes());")),
            Mutant.of(
                    "back-up-only-when-verified: the start does not note dirty keys",
                    Scenario.UNCHOSEN_ROW_BEFORE_BACKUP,
                    in("BackupSession").remove("cache.dirtyKeys().forEach(this::noteDirty);")),
            Mutant.of(
                    "back-up-only-when-verified: a leader starts before it is verified",
                    Scenario.BACKUP_OF_OWN_ORPHAN,
                    in("BackupRequestHandler").replace("!leader.leadership().isVerified()", "false")),
            Mutant.of(
                    "keep-notes-until-confirmed: the keys of a lost response are forgotten",
                    in("OutdatedKeys").replace("number < takenBy", "false")),
            Mutant.of(
                    "keep-notes-until-confirmed: a backup skips a page whose response was lost",
                    in("BackupSession").replace("values.isEmpty() && next.isPresent()", "next.isPresent()")),
            Mutant.of(
                    "keep-notes-until-confirmed: a late start takes over a copy",
                    Scenario.LATE_BACKUP_START,
                    in("BackupRequestHandler").remove("&& known.startedBy() == request.startedBy()")),
            Mutant.of(
                    "copy-with-a-witness: a backup leaves out the disputed keys",
                    in("BackupSession").replace("covers(key) ? cache.load(key)", "false ? cache.load(key)")),
            Mutant.of(
                    "fencing-numbers-only-rise: a write ignores the fencing floor",
                    in("WriteBatchApplier")
                            .replace("Math.max(state.fencingNumber(), fencingFloor)", "state.fencingNumber()")),
            Mutant.of(
                    "floor-stops-former-leaders: a quorum is enough for the fencing floor",
                    Scenario.FLOOR_BESIDE_FORMER_LEADER,
                    in("BackupRequestHandler").replace("!replicas.isUnreachable(worker)", "false")),
            Mutant.of(
                    "quorum-promises-first: the fencing floor is raised during a ballot renewal",
                    in("Leadership").remove("&& runningWork.hasTasks()")),
            Mutant.of(
                    "fencing-numbers-only-rise: a purge forgets the fencing floor",
                    in("PartitionMetadata").replace("highestStamp), fencingFloor,", "highestStamp), 0,")));

    private BackupMutants() {}
}
