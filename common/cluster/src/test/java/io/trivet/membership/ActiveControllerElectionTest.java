package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.transport.message.Heartbeat;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class ActiveControllerElectionTest {
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final NodeList nodes = network.addNode("here", 0).nodeList();

    private Optional<String> activeAfter(Heartbeat.Role role, String name, long eligibleForMillis) {
        nodes.onHeartbeat(new Heartbeat(
                MembershipSamples.node(role, name, network.addNode(name, 0).session(), OptionalInt.empty(), 1),
                Optional.empty(),
                Optional.empty(),
                0,
                Heartbeat.PartitionReport.NONE,
                Heartbeat.StoreReport.NONE,
                eligibleForMillis,
                0));
        return ActiveControllerElection.find(nodes).map(NodeInfo::name);
    }

    @Test
    void aWorkerWithBothRolesYieldsToASeparateController() {
        assertEquals(Optional.empty(), activeAfter(Heartbeat.Role.WORKER, "w1", 0));
        assertEquals(Optional.of("w2"), activeAfter(Heartbeat.Role.WORKER, "w2", 60_000));
        assertEquals(Optional.of("c1"), activeAfter(Heartbeat.Role.CONTROLLER, "c1", 1));
    }
}
