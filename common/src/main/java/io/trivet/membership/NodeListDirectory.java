package io.trivet.membership;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.membership.ClusterMembership.LocalLanes;
import io.trivet.transport.message.EventBusAddresses;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** The directory that heartbeats make. */
public final class NodeListDirectory implements WorkerDirectory {
    private final NodeList roster;
    private final Supplier<LocalLanes> localLanes;

    public NodeListDirectory(NodeList roster, Supplier<LocalLanes> localLanes) {
        this.roster = roster;
        this.localLanes = localLanes;
    }

    @Override
    public Optional<String> laneAddress(int worker, int partition) {
        LocalLanes local = localLanes.get();
        return worker == local.number()
                ? Optional.of(local.laneOf(partition))
                : roster.liveWorker(worker).map(peer -> peer.addressForPartition(partition));
    }

    @Override
    public List<String> laneAddresses(int worker) {
        LocalLanes local = localLanes.get();
        return worker == local.number()
                ? local.endpoints()
                : roster.liveWorker(worker).map(NodeInfo::laneAddresses).orElse(List.of());
    }

    @Override
    public Optional<String> mainAddress(UUID identity) {
        return roster.liveNodes().stream()
                .filter(peer -> peer.heartbeat()
                        .lineage()
                        .map(DatabaseLineage::identity)
                        .equals(Optional.of(identity)))
                .max(Comparator.comparing(NodeInfo::firstSeenMillis))
                .map(peer -> peer.address(EventBusAddresses.MAIN_ENDPOINT));
    }

    @Override
    public Optional<String> newestMapAddress() {
        return roster.liveNodes().stream()
                .filter(peer -> peer.heartbeat().mapVersion() > 0)
                .max(Comparator.comparing((NodeInfo peer) -> peer.heartbeat().mapVersion()))
                .map(peer -> peer.address(EventBusAddresses.MAIN_ENDPOINT));
    }
}
