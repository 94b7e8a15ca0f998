package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import java.util.List;

/** Bugs that make an upgrade or a rollback unsafe. The ids name rules in docs/internals/upgrades.md. */
final class UpgradeMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "U1: the next map forgets the cluster version",
                    in("ClusterMapBuilder")
                            .replace("base.clusterVersion()", "io.trivet.core.upgrade.Release.OWN.highest()")),
            Mutant.of(
                    "U2: a finalization ignores older nodes",
                    in("UpgradePlanner").replace("!node.release.fits(target)", "false")),
            Mutant.of(
                    "U2: a finalization ignores absent workers",
                    in("UpgradePlanner").replace("!isLive(worker)", "false")),
            Mutant.of(
                    "U3: a release runs in a later cluster version",
                    in("Release").remove("&& clusterVersion <= highest")),
            Mutant.of(
                    "U3: a node stays although a heartbeat shows a later cluster version",
                    in("HeartbeatFilter").replace("certain && sender.release().fits(version)", "false")),
            Mutant.of(
                    "U4: a lane uses a cluster version before it is stored",
                    in("LaneReplicas").remove("upgraded ||")));

    private UpgradeMutants() {}
}
