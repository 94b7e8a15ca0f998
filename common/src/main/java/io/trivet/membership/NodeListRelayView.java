package io.trivet.membership;

import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.HeartbeatCodec;
import io.trivet.transport.rpc.RelayTransport;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Adapts the node list and this node's heartbeat for the {@link RelayTransport}. */
final class NodeListRelayView implements RelayTransport.Nodes {
    private final NodeList nodeList;
    private final Consumer<Buffer> heartbeats;
    private Optional<Heartbeat> own = Optional.empty();

    NodeListRelayView(NodeList nodeList, Consumer<Buffer> heartbeats) {
        this.nodeList = nodeList;
        this.heartbeats = heartbeats;
    }

    /** Remembers this node's latest heartbeat and returns it. */
    Optional<Heartbeat> remember(Optional<Heartbeat> heartbeat) {
        own = heartbeat;
        return heartbeat;
    }

    @Override
    public Optional<String> self() {
        return own.map(NodeListRelayView::prefix);
    }

    @Override
    public Optional<Buffer> ownHeartbeat() {
        return own.map(HeartbeatCodec::encode);
    }

    @Override
    public Map<String, Long> heartbeatAges() {
        Map<String, Long> ages = new HashMap<>();
        nodeList.liveNodes().forEach(node -> ages.put(prefix(node.heartbeat()), nodeList.heartbeatAgeMillis(node)));
        self().ifPresent(ages::remove);
        return ages;
    }

    @Override
    public void onHeartbeat(Buffer heartbeat) {
        heartbeats.accept(heartbeat);
    }

    private static String prefix(Heartbeat heartbeat) {
        return EventBusAddresses.sessionPrefix(
                heartbeat.node().name(), heartbeat.node().session());
    }
}
