package io.trivet.membership;

import io.trivet.core.Scheduler;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.HeartbeatCodec;
import io.trivet.transport.rpc.ClusterTransport;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tells of this process twice a second: to everybody who listens, and once more straight to everybody who was heard
 * lately. Who listens is known to the event bus by Hazelcast, which may lose the news of a process that came while
 * another went; that one would hear nobody for half a minute, and take all of them for gone. But it is heard itself, so
 * the others know where to reach it.
 */
final class HeartbeatPublisher {
    private static final long INTERVAL_MILLIS = 500;

    private final ClusterTransport transport;
    private final NodeList roster;
    private final Scheduler timing;

    HeartbeatPublisher(ClusterTransport transport, NodeList roster, Scheduler timing) {
        this.transport = transport;
        this.roster = roster;
        this.timing = timing;
    }

    /** @param heartbeat of this process, while it is in the cluster */
    void start(Supplier<Optional<Heartbeat>> heartbeat) {
        // The next one first: whatever goes wrong with this one, the process is not to fall silent for good.
        timing.schedule(INTERVAL_MILLIS, () -> start(heartbeat));
        heartbeat.get().ifPresent(this::publish);
    }

    private void publish(Heartbeat beat) {
        Buffer body = HeartbeatCodec.encode(beat);
        transport.publish(EventBusAddresses.HEARTBEATS, body);
        for (NodeInfo peer : roster.liveNodes()) {
            if (!peer.session().equals(beat.node().session())) {
                transport.send(peer.address(EventBusAddresses.HEARTBEAT_ENDPOINT), body);
            }
        }
    }
}
