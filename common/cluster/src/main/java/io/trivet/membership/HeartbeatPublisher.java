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
 * Publishes this node's heartbeat twice a second, and also sends it directly to every live node.
 *
 * <p>Publishing alone is not enough, because only a message to one node can take a relay.
 */
final class HeartbeatPublisher {
    private static final long INTERVAL_MILLIS = 500;

    private final ClusterTransport transport;
    private final NodeList nodeList;
    private final Scheduler scheduler;
    private Optional<Supplier<Heartbeat>> source = Optional.empty();

    HeartbeatPublisher(ClusterTransport transport, NodeList nodeList, Scheduler scheduler) {
        this.transport = transport;
        this.nodeList = nodeList;
        this.scheduler = scheduler;
    }

    void start(Supplier<Heartbeat> heartbeat) {
        // Schedule first, so that an exception does not stop the heartbeats for good.
        scheduler.schedule(INTERVAL_MILLIS, () -> start(heartbeat));
        source = Optional.of(heartbeat);
        publishNow();
    }

    /** Does nothing before {@link #start}. */
    void publishNow() {
        source.map(Supplier::get).ifPresent(this::publish);
    }

    private void publish(Heartbeat heartbeat) {
        Buffer body = HeartbeatCodec.encode(heartbeat);
        transport.publish(EventBusAddresses.HEARTBEATS, body);
        for (NodeInfo node : nodeList.liveNodes()) {
            if (!node.session().equals(heartbeat.node().session())) {
                transport.send(node.address(EventBusAddresses.HEARTBEAT_ENDPOINT), body);
            }
        }
    }
}
