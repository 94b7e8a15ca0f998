package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.DiskLevel;
import io.trivet.membership.ClusterMembership.LocalLanes;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeartbeatAddressLookupTest {
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode localNode = network.addNode("w0", 5_000);
    private final InMemoryNode other = network.addNode("w1", 900_000);
    private LocalLanes own = LocalLanes.NONE;
    private final HeartbeatAddressLookup directory = new HeartbeatAddressLookup(localNode.nodeList(), () -> own);

    private void receiveHeartbeat(long mapVersion) {
        localNode.nodeList().onHeartbeat(MembershipSamples.worker(other, 1, 2, mapVersion, Map.of()));
    }

    @Test
    void resolvesAPartitionToItsLaneAndTheMapToLaneZero() {
        receiveHeartbeat(1);
        assertEquals(Optional.of(other.address("lane1")), directory.laneAddress(1, 7));
        assertEquals(Optional.of(other.address("lane0")), directory.laneAddress(1, -1));
        assertEquals(List.of(other.address("lane0"), other.address("lane1")), directory.laneAddresses(1));
    }

    @ParameterizedTest
    @CsvSource({"HEALTHY, true", "LEAVING, true", "SLOW, false", "UNAVAILABLE, false"})
    void onlyADatabaseThatAnswersInTimeCounts(Heartbeat.Status status, boolean counts) {
        Heartbeat heartbeat = MembershipSamples.worker(other, 1, 2, 1, Map.of());
        localNode.nodeList().onHeartbeat(MembershipSamples.withStorage(heartbeat, status, DiskLevel.OK));
        assertEquals(counts, directory.health().hasDatabase(1));
    }

    @Test
    void localLanesNeedNoSession() {
        own = new LocalLanes(0, 2);
        assertEquals(Optional.of("here.lane1"), directory.laneAddress(0, 3));
        assertEquals(List.of("here.lane0", "here.lane1"), directory.laneAddresses(0));
    }

    @Test
    void aSilentWorkerHasNoAddress() {
        receiveHeartbeat(1);
        network.advance(2_001);
        assertEquals(Optional.empty(), directory.laneAddress(1, 0));
        assertEquals(List.of(), directory.laneAddresses(1));
        assertEquals(Optional.empty(), directory.mainAddress(MembershipSamples.identity(1)));
        assertEquals(Optional.empty(), directory.newestMapAddress());
    }

    @Test
    void aWorkerWithoutANumberIsFoundByItsDatabaseOnly() {
        localNode.nodeList().onHeartbeat(MembershipSamples.newWorker(other, 1, Optional.empty()));
        assertEquals(
                Optional.of(other.address(EventBusAddresses.MAIN_ENDPOINT)),
                directory.mainAddress(MembershipSamples.identity(1)));
        assertEquals(Optional.empty(), directory.laneAddress(1, 0));
    }

    @Test
    void findsTheNodeWithTheNewestMap() {
        receiveHeartbeat(0);
        assertEquals(Optional.empty(), directory.newestMapAddress());
        InMemoryNode third = network.addNode("w2", 1);
        localNode.nodeList().onHeartbeat(MembershipSamples.worker(third, 2, 1, 5, Map.of()));
        receiveHeartbeat(4);
        localNode
                .nodeList()
                .onHeartbeat(MembershipSamples.controller(network.addNode("c1", 1), Role.CONTROLLER.name(), 0));
        assertEquals(Optional.of(third.address(EventBusAddresses.MAIN_ENDPOINT)), directory.newestMapAddress());
    }
}
