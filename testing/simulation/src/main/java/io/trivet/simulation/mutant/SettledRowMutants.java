package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in how rows are settled, and in the comparisons that rely on it. */
final class SettledRowMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "settle-after-running-writes: rows are settled while their writes run",
                    Scenario.SETTLING_DURING_WRITE,
                    in("UnsettledWrites").remove("&& earlierWrites == 0")),
            Mutant.of(
                    "compare-before-settling: rows are settled although a repair has failed",
                    in("AntiEntropy").remove("failed.isEmpty() &&")),
            Mutant.of(
                    "compare-before-settling: a new leader settles rows without a comparison",
                    in("AntiEntropy").replace("leadership.env().hasAcceptor() &&", "false &&")),
            Mutant.of(
                    "compare-before-settling: a comparison also counts for later ballots",
                    Scenario.SETTLED_ORPHAN,
                    in("SentRows").remove("missed.requireAllComparisons();")),
            Mutant.of(
                    "compare-before-settling: a leader settles rows that only its cache has",
                    Scenario.LEADER_MISSES_WRITES,
                    in("AntiEntropy").replace("cache.storeAllLocally()", "Future.<Void>succeededFuture()")),
            Mutant.of(
                    "compare-before-settling: a comparison counts before the leader is verified",
                    Scenario.UNVERIFIED_COMPARISON,
                    in("AntiEntropy").remove("|| !verified")),
            Mutant.of(
                    "compare-before-settling: too many missed writes are forgotten",
                    Scenario.LEADER_MISSES_WRITES,
                    in("MissedWrites").remove("requireComparison(worker);")),
            Mutant.of(
                    "new-replica-is-unsettled: a new replica has no unsettled rows",
                    in("ReplicaStorage").replace("clearRows || missedConfig", "false")),
            Mutant.of(
                    "new-replica-is-unsettled: a comparison skips a replica whose rows are all unsettled",
                    in("ReplicaComparison")
                            .replace("? compareAll(from)", "? Future.succeededFuture(Optional.<Bytes>empty())")));

    private SettledRowMutants() {}
}
