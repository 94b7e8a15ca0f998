package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import java.util.List;

/** Bugs that make an upgrade or a rollback unsafe. */
final class UpgradeMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "cluster-version-never-falls: the next map forgets the cluster version",
                    in("ClusterMapBuilder")
                            .replace("base.clusterVersion()", "io.trivet.core.upgrade.Release.OWN.highest()")),
            Mutant.of(
                    "finalize-only-with-all-nodes: a finalization ignores older nodes",
                    in("UpgradePlanner").replace("!node.release.fits(target)", "false")),
            Mutant.of(
                    "finalize-only-with-all-nodes: a finalization ignores absent workers",
                    in("UpgradePlanner").replace("!isLive(worker)", "false")),
            Mutant.of(
                    "exit-on-unsupported-version: a release runs in a later cluster version",
                    in("Release").remove("&& clusterVersion <= highest")),
            Mutant.of(
                    "exit-on-unsupported-version: a node stays although a heartbeat shows a later cluster version",
                    in("HeartbeatFilter").replace("certain && sender.release().fits(version)", "false")),
            Mutant.of(
                    "store-version-before-use: a lane uses a cluster version before it is stored",
                    in("LaneReplicas").remove("upgraded ||")));

    private UpgradeMutants() {}
}
