package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs that report full disks for a write that takes effect. */
final class DiskMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "look-up-before-refusing: a leader refuses before it looks up the id",
                    Scenario.RETRY_ON_FULL_DISKS,
                    in("WriteBatchApplier")
                            .insertAfter(
                                    "decidedById.isPresent()",
                                    "&& !GrowthRule.refuses(disks, operation.action(), state, false)")),
            Mutant.of(
                    "confirm-before-refusing: a leader refuses without a confirmation",
                    Scenario.RETRY_ON_FULL_DISKS,
                    in("KeyBatch").remove("&& rejected.reason() != Reason.DISK_FULL")),
            Mutant.of(
                    "refuse-only-without-open-attempt: a gateway refuses while an attempt is open",
                    Scenario.OPEN_ATTEMPT_ON_FULL_DISKS,
                    in("OperationDriver")
                            .replace(
                                    "giveUp(Reason.DISK_FULL)",
                                    "finish(new NotApplied(retrySafety.id(), Reason.DISK_FULL))")));

    private DiskMutants() {}
}
