package io.trivet.transport.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.LimitAssertions;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import io.trivet.memory.MemoryBudget;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four nodes in virtual time. Each message takes a millisecond unless its direction is cut. */
class RelayTransportTest {
    private final VirtualTime time = new VirtualTime();
    private final Map<String, TestNode> nodes = new TreeMap<>();
    private final Set<List<TestNode>> cuts = new HashSet<>();
    private Future<Void> socketsHaveRoom = Future.succeededFuture();
    private final TestNode w1 = new TestNode("w1");
    private final TestNode w2 = new TestNode("w2");
    private final TestNode w3 = new TestNode("w3");
    private final TestNode w4 = new TestNode("w4");

    private final class TestNode implements ClusterTransport, RelayTransport.Nodes {
        private final String prefix;
        private final MemoryBudget memory = new MemoryBudget(LimitRegistry.unread(), 1 << 20);
        private final RelayTransport relays =
                new RelayTransport(this, this, new SimScheduler(time, 0, SimWallClock.exact()), Runnable::run, memory);
        private final Map<String, Long> lastHeartbeatAt = new TreeMap<>();
        private int received;

        TestNode(String name) {
            prefix = EventBusAddresses.sessionPrefix(name, "s1");
            nodes.put(prefix, this);
            time.schedule(1, this::sendHeartbeats);
            time.schedule(100, relays::start);
        }

        private void sendHeartbeats() {
            time.schedule(500, this::sendHeartbeats);
            nodes.keySet().forEach(node -> send(node + EventBusAddresses.HEARTBEAT_ENDPOINT, Buffer.buffer(prefix)));
            heartbeatAges().keySet().stream()
                    .filter(relays::isRelayed)
                    .forEach(node -> relays.send(node + EventBusAddresses.HEARTBEAT_ENDPOINT, Buffer.buffer(prefix)));
        }

        @Override
        public boolean send(String address, Buffer body) {
            TestNode to = nodes.get(EventBusAddresses.sessionPrefixOf(address));
            if (to != this && !cuts.contains(List.of(this, to))) {
                time.schedule(1, () -> to.receive(address, body));
            }
            return true;
        }

        @Override
        public boolean send(String address, Buffer body, Runnable written) {
            socketsHaveRoom.onSuccess(room -> written.run());
            return send(address, body);
        }

        private void receive(String address, Buffer body) {
            if (address.endsWith(EventBusAddresses.RELAY_ENDPOINT)) {
                relays.receive(body);
            } else if (address.endsWith(EventBusAddresses.HEARTBEAT_ENDPOINT)) {
                onHeartbeat(body);
            } else {
                received++;
            }
        }

        @Override
        public void publish(String topic, Buffer body) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<String> self() {
            return Optional.of(prefix);
        }

        @Override
        public Optional<Buffer> ownHeartbeat() {
            return self().map(Buffer::buffer);
        }

        @Override
        public Map<String, Long> heartbeatAges() {
            Map<String, Long> ages = new TreeMap<>(lastHeartbeatAt);
            ages.replaceAll((node, at) -> time.now() - at);
            ages.values().removeIf(age -> age > 2_000);
            return ages;
        }

        @Override
        public void onHeartbeat(Buffer heartbeat) {
            lastHeartbeatAt.put(heartbeat.toString(), time.now());
        }
    }

    private void advance(long millis) {
        time.runUntil(time.now() + millis);
    }

    private void cut(TestNode one, TestNode other) {
        cuts.add(List.of(one, other));
        cuts.add(List.of(other, one));
    }

    private void assertEachMessageArrivesOnce() {
        w1.received = 0;
        w2.received = 0;
        w1.relays.send(w2.prefix + EventBusAddresses.MAIN_ENDPOINT, Buffer.buffer("request"));
        w2.relays.send(w1.prefix + EventBusAddresses.MAIN_ENDPOINT, Buffer.buffer("answer"));
        advance(10);
        assertEquals(List.of(1, 1), List.of(w1.received, w2.received));
        assertEquals(0, w3.memory.used() + w4.memory.used());
    }

    @Test
    void aRelayDropsMessagesOnlyWhileItsSocketIsFull() {
        advance(2_000);
        List.of(w1, w2, w3).forEach(node -> cut(node, w4));
        cut(w1, w2);
        advance(5_000);
        Promise<Void> room = Promise.promise();
        socketsHaveRoom = room.future();
        for (int i = 0; i < 100; i++) {
            w1.relays.send(w2.prefix + EventBusAddresses.MAIN_ENDPOINT, Buffer.buffer(new byte[10_000]));
        }
        advance(10);
        room.complete();

        LimitAssertions.assertReachedAndLeft(w3.memory.limits(), LimitName.RPC_RELAY);
        assertEachMessageArrivesOnce();
    }

    @ParameterizedTest
    @ValueSource(strings = {"out", "back", "out and back"})
    void relaysRightAfterTheFirstFailure(String broken) {
        advance(2_000);
        if (broken.contains("out")) {
            cuts.add(List.of(w1, w2));
        }
        if (broken.contains("back")) {
            cuts.add(List.of(w2, w1));
        }
        w1.relays.suspect(w2.prefix + EventBusAddresses.MAIN_ENDPOINT);
        advance(15);
        assertEachMessageArrivesOnce();
    }

    @Test
    void heartbeatsAreRelayedWithoutClientTraffic() {
        advance(2_000);
        cut(w1, w2);
        for (int i = 0; i < 200; i++) {
            advance(50);
            assertTrue(w1.heartbeatAges().containsKey(w2.prefix));
        }
        assertEachMessageArrivesOnce();
    }

    @Test
    void nodesThatWereNeverConnectedFindEachOther() {
        cut(w1, w2);
        advance(3_000);
        assertEachMessageArrivesOnce();
    }

    @Test
    void takesAnotherRelayWhenTheFirstFails() {
        cut(w1, w2);
        cut(w1, w4);
        advance(4_000);
        cuts.clear();
        cut(w1, w2);
        cut(w1, w3);
        advance(2_000);
        assertEachMessageArrivesOnce();
    }

    @Test
    void sendsDirectlyAgainAfterTheRepair() {
        cut(w1, w2);
        advance(3_000);
        assertEquals(1, w1.relays.relayedNodes());
        cuts.clear();
        advance(1_000);
        assertEquals(0, w1.relays.relayedNodes() + w2.relays.relayedNodes());
    }

    @Test
    void aDeadNodeIsNotRelayed() {
        advance(2_000);
        nodes.values().forEach(node -> cut(node, w2));
        advance(3_000);
        assertEquals(0, w1.relays.relayedNodes());
        assertFalse(w1.heartbeatAges().containsKey(w2.prefix));
    }
}
