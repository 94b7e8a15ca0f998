package io.trivet.membership;

import io.trivet.bus.Heartbeat;
import io.trivet.bus.HeartbeatCodec;
import io.trivet.bus.Relays;
import io.trivet.bus.Topics;
import io.trivet.node.cluster.Roster;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Shows the roster to the {@link Relays}. */
final class NodeListRelayView implements Relays.Nodes {
    private final Roster roster;
    private final Consumer<Buffer> heartbeats;
    private Optional<Heartbeat> own = Optional.empty();

    NodeListRelayView(Roster roster, Consumer<Buffer> heartbeats) {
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
    public Map<String, Long> silences() {
        Map<String, Long> silences = new HashMap<>();
        roster.heardLately().forEach(peer -> silences.put(prefix(peer.heartbeat()), roster.age(peer)));
        self().ifPresent(silences::remove);
        return silences;
    }

    @Override
    public void heard(Buffer heartbeat) {
        heartbeats.accept(heartbeat);
    }

    private static String prefix(Heartbeat heartbeat) {
        return Topics.session(heartbeat.node().name(), heartbeat.node().session());
    }
}
