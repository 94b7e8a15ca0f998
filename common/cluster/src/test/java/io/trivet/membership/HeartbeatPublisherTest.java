package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.HeartbeatCodec;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the heartbeats of a controller. Published messages do not reach the two workers in this setup. */
final class HeartbeatPublisherTest {
    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode localNode = network.addNode("c1", 5_000);
    private final InMemoryNode one = network.addNode("w1", 0);
    private final InMemoryNode two = network.addNode("w2", 0);
    private final List<String> reached = new ArrayList<>();
    private final Set<String> relayed = new HashSet<>(Set.of(one.address(EventBusAddresses.HEARTBEAT_ENDPOINT)));
    private final Heartbeat own = MembershipSamples.controller(localNode, "c1", 0);

    HeartbeatPublisherTest() {
        network.open(one.address(EventBusAddresses.HEARTBEAT_ENDPOINT), body -> reached.add("w1 " + name(body)));
        network.open(two.address(EventBusAddresses.HEARTBEAT_ENDPOINT), body -> reached.add("w2 " + name(body)));
        new HeartbeatPublisher(localNode, relayed::contains, localNode.nodeList(), localNode.scheduler())
                .start(() -> own);
    }

    private static String name(Buffer body) {
        return HeartbeatCodec.decode(body).node().name();
    }

    private void receiveHeartbeat(InMemoryNode sender, int number) {
        localNode.nodeList().onHeartbeat(MembershipSamples.worker(sender, number, 1, 1, Map.of()));
    }

    @Test
    void sendsACopyOnlyToNodesBehindARelay() {
        receiveHeartbeat(one, 1);
        receiveHeartbeat(two, 2);
        network.advance(600);
        assertEquals(List.of("w1 c1"), reached);
        relayed.add(two.address(EventBusAddresses.HEARTBEAT_ENDPOINT));
        network.advance(500);
        assertEquals(List.of("w1 c1", "w1 c1", "w2 c1"), reached);
    }

    @Test
    void skipsASilentNodeUntilItsNextHeartbeat() {
        receiveHeartbeat(one, 1);
        network.advance(4_000);
        int sent = reached.size();
        network.advance(2_000);
        assertEquals(sent, reached.size());
        receiveHeartbeat(one, 1);
        network.advance(600);
        assertEquals(sent + 1, reached.size());
    }

    @Test
    void publishesAnExtraHeartbeatOnlyAfterItsStart() {
        HeartbeatPublisher publisher = new HeartbeatPublisher(one, relayed::contains, one.nodeList(), one.scheduler());
        publisher.publishNow();
        assertEquals(0, one.published().size());
        publisher.start(() -> own);
        publisher.publishNow();
        assertEquals(2, one.published().size());
    }

    @Test
    void publishesTwiceASecond() {
        network.advance(1_100);
        assertEquals(3, localNode.published().size());
    }
}
