package io.trivet.membership;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.RoundTrips;
import io.trivet.transport.message.Heartbeat;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Measures the {@link RoundTrips} to the workers of other zones, also while the cluster is idle. It takes the fastest
 * of the recent pings, because that ping has waited least for a busy node.
 */
final class RoundTripMeter {
    static final long INTERVAL_MILLIS = 1_000;
    static final int SAMPLES = 10;

    /** The fixed timeouts already cover the round trips within a region. */
    private static final long CLOSE_MILLIS = 5;

    private final NodeList nodeList;
    private final Scheduler scheduler;
    private final Function<NodeInfo, Future<?>> ping;
    private final Supplier<Optional<Heartbeat>> ownHeartbeat;
    private final Map<Integer, Deque<Long>> samples = new HashMap<>();

    RoundTripMeter(
            NodeList nodeList,
            Scheduler scheduler,
            Function<NodeInfo, Future<?>> ping,
            Supplier<Optional<Heartbeat>> ownHeartbeat) {
        this.ownHeartbeat = ownHeartbeat;
        this.nodeList = nodeList;
        this.scheduler = scheduler;
        this.ping = ping;
    }

    void start() {
        scheduler.schedule(INTERVAL_MILLIS, this::start);
        ownHeartbeat.get().ifPresent(own -> measureOutside(own.node().zone()));
    }

    private void measureOutside(String zone) {
        samples.keySet().removeIf(worker -> nodeList.snapshot().worker(worker).isEmpty());
        Map<Integer, Long> distant = new HashMap<>();
        for (NodeInfo node : nodeList.liveNodes()) {
            Heartbeat.Node described = node.heartbeat().node();
            if (described.number().isPresent() && !described.zone().equals(zone)) {
                int worker = described.number().getAsInt();
                Deque<Long> recent = samples.computeIfAbsent(worker, first -> new ArrayDeque<>());
                recent.stream()
                        .min(Comparator.naturalOrder())
                        .filter(millis -> millis >= CLOSE_MILLIS)
                        .ifPresent(millis -> distant.put(worker, Math.min(RoundTrips.MAX_MILLIS, millis)));
                measure(node, recent);
            }
        }
        nodeList.setRoundTrips(new RoundTrips(distant));
    }

    /** A lost ping leaves no sample. Heartbeats reveal that failure. */
    private void measure(NodeInfo node, Deque<Long> recent) {
        long sentAt = scheduler.nowMillis();
        ping.apply(node).onSuccess(answered -> {
            recent.addLast(scheduler.nowMillis() - sentAt);
            if (recent.size() > SAMPLES) {
                recent.removeFirst();
            }
        });
    }
}
