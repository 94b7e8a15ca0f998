package io.trivet.membership;

import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.membership.ClusterMembership.LocalLanes;
import io.trivet.transport.message.EventBusAddresses;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

/** Resolves addresses from the heartbeats in the node list. This worker's own lanes get local addresses. */
public record HeartbeatAddressLookup(NodeList nodeList, Supplier<LocalLanes> localLanes) implements AddressLookup {
    @Override
    public WorkerHealth health() {
        return nodeList;
    }

    @Override
    public Optional<String> laneAddress(int worker, int partition) {
        LocalLanes local = localLanes.get();
        return worker == local.number()
                ? Optional.of(local.laneOf(partition))
                : nodeList.liveWorker(worker).map(node -> node.addressForPartition(partition));
    }

    @Override
    public List<String> laneAddresses(int worker) {
        LocalLanes local = localLanes.get();
        return worker == local.number()
                ? local.endpoints()
                : nodeList.liveWorker(worker).map(NodeInfo::laneAddresses).orElse(List.of());
    }

    @Override
    public Optional<String> mainAddress(UUID identity) {
        return nodeList.liveNodes().stream()
                .filter(node -> node.heartbeat()
                        .lineage()
                        .map(DatabaseLineage::identity)
                        .equals(Optional.of(identity)))
                .max(Comparator.comparing(NodeInfo::firstSeenMillis))
                .map(node -> node.address(EventBusAddresses.MAIN_ENDPOINT));
    }

    @Override
    public Optional<String> newestMapAddress() {
        return nodeList.liveNodes().stream()
                .filter(node -> node.heartbeat().mapVersion() > 0)
                .max(Comparator.comparing((NodeInfo node) -> node.heartbeat().mapVersion()))
                .map(node -> node.address(EventBusAddresses.MAIN_ENDPOINT));
    }
}
