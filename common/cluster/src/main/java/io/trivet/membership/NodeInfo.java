package io.trivet.membership;

import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Impairments;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One node, as its latest heartbeat describes it. Times refer to the clock of the {@link NodeList}.
 *
 * @param firstSeenMillis when the first heartbeat of this session arrived
 * @param lastSeenMillis when the latest heartbeat arrived
 * @param laneAddresses precomputed, because every request to a lane needs its address
 */
public record NodeInfo(Heartbeat heartbeat, long firstSeenMillis, long lastSeenMillis, List<String> laneAddresses) {
    public NodeInfo(Heartbeat heartbeat, long firstSeenMillis, long lastSeenMillis) {
        this(heartbeat, firstSeenMillis, lastSeenMillis, laneAddresses(heartbeat.node()));
    }

    private static List<String> laneAddresses(Heartbeat.Node node) {
        return IntStream.range(0, node.lanes())
                .mapToObj(lane ->
                        EventBusAddresses.remote(node.name(), node.session(), EventBusAddresses.laneEndpoint(lane)))
                .toList();
    }

    public String name() {
        return heartbeat.node().name();
    }

    public String session() {
        return heartbeat.node().session();
    }

    public Heartbeat.Role role() {
        return heartbeat.node().role();
    }

    public Impairments impairments() {
        return heartbeat.partitions().impairments();
    }

    public String address(String endpoint) {
        return EventBusAddresses.remote(name(), session(), endpoint);
    }

    /** Returns the address of the lane that owns the partition. */
    public String addressForPartition(int partition) {
        int lane = EventBusAddresses.laneOf(partition, laneAddresses.size());
        return laneAddresses.isEmpty() ? address(EventBusAddresses.laneEndpoint(lane)) : laneAddresses.get(lane);
    }

    NodeInfo withLastSeen(long at) {
        return new NodeInfo(heartbeat, firstSeenMillis, at, laneAddresses);
    }

    NodeInfo withHeartbeat(Heartbeat newer, long now) {
        return new NodeInfo(newer, firstSeenMillis, now);
    }
}
