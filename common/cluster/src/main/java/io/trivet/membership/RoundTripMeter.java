package io.trivet.membership;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.RoundTrips;
import io.trivet.transport.message.Heartbeat;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Measures the {@link RoundTrips} to the other workers, also while the cluster is idle. It takes the fastest of the
 * recent pings to a zone, because that ping has waited least for a busy node. Heartbeats tell the commit times.
 */
final class RoundTripMeter {
    static final long INTERVAL_MILLIS = 1_000;
    static final int SAMPLES = 30;

    /** The first pings of a new process are slow, however near it is. */
    static final int MIN_SAMPLES = 3;

    static final int MIN_SAMPLES_IN_ZONE = 10;

    /** The fixed timeouts already cover the round trips within a region. */
    private static final long CLOSE_MILLIS = 5;

    /** Within a zone, a shorter delay rather comes from busy machines, and load must not pass for distance. */
    private static final long CLOSE_IN_ZONE_MILLIS = 25;

    /** The fixed timeouts also cover commits that take this long. */
    private static final long HEALTHY_COMMIT_MILLIS = 20;

    /** Several such commits still end within the default timeout of a request. */
    private static final long MAX_COMMIT_MILLIS = 1_000;

    private final NodeList nodeList;
    private final Scheduler scheduler;
    private final Function<NodeInfo, Future<?>> ping;
    private final Supplier<Optional<Heartbeat>> ownHeartbeat;
    private final Map<String, Deque<Long>> samples = new HashMap<>();

    private int turn;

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
        ownHeartbeat.get().ifPresent(own -> measureFrom(own.node()));
    }

    private void measureFrom(Heartbeat.Node self) {
        Map<Integer, Long> distant = new HashMap<>();
        Map<String, List<NodeInfo>> zones = nodeList.liveNodes().stream()
                .filter(node -> node.heartbeat().node().number().isPresent())
                .filter(node -> !node.session().equals(self.session()))
                .collect(Collectors.groupingBy(node -> node.heartbeat().node().zone()));
        turn++;
        zones.forEach((zone, workers) -> {
            Deque<Long> recent = samples.computeIfAbsent(zone, first -> new ArrayDeque<>());
            long millis = recent.size() < MIN_SAMPLES ? 0 : Math.min(RoundTrips.MAX_MILLIS, Collections.min(recent));
            // Only a second worker shows that the own zone's network is slow, rather than one machine.
            boolean isSlowZone =
                    millis >= CLOSE_IN_ZONE_MILLIS && workers.size() > 1 && recent.size() >= MIN_SAMPLES_IN_ZONE;
            if (zone.equals(self.zone()) ? isSlowZone : millis >= CLOSE_MILLIS) {
                workers.forEach(
                        worker -> distant.put(worker.heartbeat().node().number().getAsInt(), millis));
            }
            measure(workers.get(Math.floorMod(turn, workers.size())), recent);
        });
        nodeList.setRoundTrips(new RoundTrips(distant, commitMillis()));
    }

    /** Takes the median, so that one slow database does not become the measure for itself. */
    private long commitMillis() {
        List<Long> millis = nodeList.liveNodes().stream()
                .filter(node -> node.heartbeat().node().number().isPresent())
                .map(node ->
                        TimeUnit.MICROSECONDS.toMillis(node.heartbeat().store().commitMicros()))
                .sorted()
                .toList();
        long median = millis.isEmpty() ? 0 : millis.get((millis.size() - 1) / 2);
        return Math.max(0, Math.min(MAX_COMMIT_MILLIS, median) - HEALTHY_COMMIT_MILLIS);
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
