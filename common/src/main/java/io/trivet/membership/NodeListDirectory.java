package io.trivet.membership;

import io.trivet.bus.Topics;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.membership.ClusterMembership.LocalLanes;
import io.trivet.node.cluster.Peer;
import io.trivet.node.cluster.Roster;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** The directory that heartbeats make. */
public final class NodeListDirectory implements WorkerDirectory {
    private final Roster roster;
    private final Supplier<LocalLanes> localLanes;

    public NodeListDirectory(Roster roster, Supplier<LocalLanes> localLanes) {
        this.roster = roster;
        this.localLanes = localLanes;
    }

    @Override
    public Optional<String> laneAddress(int worker, int partition) {
        LocalLanes local = localLanes.get();
        return worker == local.number()
                ? Optional.of(local.laneOf(partition))
                : roster.reachable(worker).map(peer -> peer.laneOf(partition));
    }

    @Override
    public List<String> laneAddresses(int worker) {
        LocalLanes local = localLanes.get();
        return worker == local.number()
                ? local.endpoints()
                : roster.reachable(worker).map(Peer::lanes).orElse(List.of());
    }

    @Override
    public Optional<String> mainAddress(UUID identity) {
        return roster.heardLately().stream()
                .filter(peer ->
                        peer.heartbeat().life().map(DatabaseLineage::identity).equals(Optional.of(identity)))
                .max(Comparator.comparing(Peer::since))
                .map(peer -> peer.address(Topics.DESK));
    }

    @Override
    public Optional<String> newestMapAddress() {
        return roster.heardLately().stream()
                .filter(peer -> peer.heartbeat().mapVersion() > 0)
                .max(Comparator.comparing((Peer peer) -> peer.heartbeat().mapVersion()))
                .map(peer -> peer.address(Topics.DESK));
    }
}
