package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.membership.ClusterMembership.LocalLanes;
import io.trivet.transport.message.Heartbeat.Role;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NodeListDirectoryTest {
    private final InMemoryNetwork street = new InMemoryNetwork();
    private final InMemoryNode here = street.addNode("w0", 5_000);
    private final InMemoryNode other = street.addNode("w1", 900_000);
    private LocalLanes own = LocalLanes.NONE;
    private final NodeListDirectory directory = new NodeListDirectory(here.nodeList(), () -> own);

    private void heard(long mapVersion) {
        here.nodeList().onHeartbeat(MembershipSamples.worker(other, 1, 2, mapVersion, Map.of()));
    }

    @Test
    void aPartitionIsReachedAtItsLaneAndTheMapsOwnAtTheFirst() {
        heard(1);
        assertEquals(Optional.of(other.address("lane1")), directory.laneAddress(1, 7));
        assertEquals(Optional.of(other.address("lane0")), directory.laneAddress(1, -1));
        assertEquals(List.of(other.address("lane0"), other.address("lane1")), directory.laneAddresses(1));
    }

    @Test
    void theOwnLanesAreReachedWithoutASession() {
        own = new LocalLanes(0, 2);
        assertEquals(Optional.of("here.lane1"), directory.laneAddress(0, 3));
        assertEquals(List.of("here.lane0", "here.lane1"), directory.laneAddresses(0));
    }

    @Test
    void whoIsSilentIsNowhere() {
        heard(1);
        street.advance(2_001);
        assertEquals(Optional.empty(), directory.laneAddress(1, 0));
        assertEquals(List.of(), directory.laneAddresses(1));
        assertEquals(Optional.empty(), directory.mainAddress(MembershipSamples.identity(1)));
        assertEquals(Optional.empty(), directory.newestMapAddress());
    }

    @Test
    void aWorkerWithoutANumberIsFoundByItsDatabaseOnly() {
        here.nodeList().onHeartbeat(MembershipSamples.newWorker(other, 1, Optional.empty()));
        assertEquals(Optional.of(other.address("desk")), directory.mainAddress(MembershipSamples.identity(1)));
        assertEquals(Optional.empty(), directory.laneAddress(1, 0));
    }

    @Test
    void theNewestMapIsAskedOfWhoHasItAndOfNobodyIfThereIsNone() {
        heard(0);
        assertEquals(Optional.empty(), directory.newestMapAddress());
        InMemoryNode third = street.addNode("w2", 1);
        here.nodeList().onHeartbeat(MembershipSamples.worker(third, 2, 1, 5, Map.of()));
        heard(4);
        here.nodeList().onHeartbeat(MembershipSamples.controller(street.addNode("c1", 1), Role.CONTROLLER.name(), 0));
        assertEquals(Optional.of(third.address("desk")), directory.newestMapAddress());
    }
}
