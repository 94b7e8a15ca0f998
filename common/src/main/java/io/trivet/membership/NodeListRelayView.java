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

/** Shows the roster to the {@link RelayTransport}. */
final class NodeListRelayView implements RelayTransport.Nodes {
    private final NodeList roster;
    private final Consumer<Buffer> heartbeats;
    private Optional<Heartbeat> own = Optional.empty();

    NodeListRelayView(NodeList roster, Consumer<Buffer> heartbeats) {
        this.roster = roster;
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
        Map<String, Long> silences = new HashMap<>();
        roster.liveNodes().forEach(peer -> silences.put(prefix(peer.heartbeat()), roster.heartbeatAgeMillis(peer)));
        self().ifPresent(silences::remove);
        return silences;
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
