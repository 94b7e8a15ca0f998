package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.upgrade.Release;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Decides whether an upgrade may be finalized. That raises the cluster version, and shuts out all nodes that do not
 * support the new version.
 *
 * @param live the nodes that send heartbeats
 */
public record UpgradePlanner(ClusterMap map, List<LiveNode> live) {
    /** @param worker its number in the cluster map, once it serves */
    public record LiveNode(String name, OptionalInt worker, Release release) {}

    /** Returns the cluster version that an upgrade leads to, or empty if no node supports a higher one. */
    public OptionalInt target() {
        return live.stream()
                .mapToInt(node -> node.release.highest())
                .filter(version -> version > map.clusterVersion())
                .max();
    }

    /** Returns why the upgrade cannot be finalized yet, and what to do. */
    public Optional<String> obstacle() {
        return target().isEmpty() ? Optional.empty() : olderNodes().or(this::absentWorkers);
    }

    private Optional<String> olderNodes() {
        int target = target().orElseThrow();
        return describe(
                live.stream()
                        .filter(node -> !node.release.fits(target))
                        .map(node -> node.name + " (" + node.release.name() + ")")
                        .toList(),
                "These nodes still run an older release: %s. Upgrade them, one at a time.");
    }

    /** An absent worker may have the older release. It could not return, although a partition may soon need it. */
    private Optional<String> absentWorkers() {
        return describe(
                map.workers().stream()
                        .filter(worker -> worker.state() != WorkerInfo.State.REMOVED && !isLive(worker))
                        .map(WorkerInfo::name)
                        .toList(),
                "These workers are not up: %s. Start them with the new release, or remove them.");
    }

    private boolean isLive(WorkerInfo worker) {
        return live.stream().anyMatch(node -> node.worker.equals(OptionalInt.of(worker.number())));
    }

    private static Optional<String> describe(List<String> nodes, String template) {
        return nodes.isEmpty() ? Optional.empty() : Optional.of(template.formatted(String.join(", ", nodes)));
    }

    /**
     * Returns the next map, or the same map if there is nothing to finalize.
     *
     * @throws AdminCommand.RefusedException if there is an obstacle
     */
    public ClusterMap finalizeUpgrade() {
        obstacle().ifPresent(obstacle -> {
            throw new AdminCommand.RefusedException(
                    "Cannot finalize the upgrade yet. Nothing was changed. " + obstacle);
        });
        return target().isEmpty()
                ? map
                : map.nextVersion().raiseClusterVersion(target().getAsInt()).build();
    }
}
