package io.trivet.membership;

import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Another process, or this one, as its heartbeats tell.
 *
 * @param firstSeenMillis when this session was first heard, by the roster's clock
 * @param lastSeenMillis when it was last heard, by the same clock
 * @param laneAddresses where each of its lanes is reached, as every question to one of them has to know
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

    /** Where its desk of this name is reached. */
    public String address(String endpoint) {
        return EventBusAddresses.remote(name(), session(), endpoint);
    }

    /** Where the lane of this partition is reached: partition -1 belongs to lane 0. */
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
