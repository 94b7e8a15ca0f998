package io.trivet.membership;

import io.trivet.core.Scheduler;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.HeartbeatCodec;
import io.trivet.transport.rpc.ClusterTransport;
import io.vertx.core.buffer.Buffer;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Publishes this node's heartbeat twice a second.
 *
 * <p>A node behind a relay gets its own copy, because only a message to one node can take a relay.
 */
final class HeartbeatPublisher {
    private static final long INTERVAL_MILLIS = 500;

    private final ClusterTransport transport;
    private final Predicate<String> isRelayed;
    private final NodeList nodeList;
    private final Scheduler scheduler;
    private Optional<Supplier<Heartbeat>> source = Optional.empty();

    HeartbeatPublisher(
            ClusterTransport transport, Predicate<String> isRelayed, NodeList nodeList, Scheduler scheduler) {
        this.transport = transport;
        this.isRelayed = isRelayed;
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
        nodeList.liveNodes().stream()
                .map(node -> node.address(EventBusAddresses.HEARTBEAT_ENDPOINT))
                .filter(isRelayed)
                .forEach(address -> transport.send(address, body));
    }
}
