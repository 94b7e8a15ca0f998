package io.trivet.transport.cluster;

import io.trivet.core.upgrade.Release;
import io.trivet.membership.NodeInfo;
import io.trivet.membership.NodeList;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.message.HeartbeatCodec;
import io.trivet.transport.rpc.ClusterNetwork;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A minimal node that publishes heartbeats and sends each live node ten requests a second. It reports each event as one
 * line.
 */
final class ClusterTestNode implements ClusterNetwork.Listener {
    private static final long HEARTBEAT_MILLIS = 500;
    private static final int HEARTBEATS_PER_EVENT = 5;
    private static final long REQUEST_INTERVAL_MILLIS = 100;
    private static final long SILENT_AFTER_MILLIS = 2_000;

    private final String name;
    private final Consumer<String> events;
    private final ClusterConnection connection;
    private final Context loop;
    private final Vertx local;
    private final NodeList nodeList = new NodeList(ClusterTestNode::now, SILENT_AFTER_MILLIS, this::onNodeLeft);
    private final Map<String, Traffic> trafficBySessions = new TreeMap<>();
    private final Set<String> reported = new TreeSet<>();
    private Set<String> silent = Set.of();
    private boolean asking = true;
    private int members;
    private int beats;
    private long joins = 1;

    /** Counts the traffic between one local and one remote session. */
    private static final class Traffic {
        private int asked;
        private int answered;
    }

    ClusterTestNode(String name, ClusterSettings settings, Vertx local, Consumer<String> events) {
        this.name = name;
        this.events = events;
        this.local = local;
        this.connection = new ClusterConnection(local, name, settings);
        this.loop = local.getOrCreateContext();
        Executor onLoop = task -> loop.runOnContext(turn -> task.run());
        connection.listen(EventBusAddresses.MAIN_ENDPOINT, onLoop, this::onMessage);
        connection.subscribe(
                EventBusAddresses.HEARTBEATS, onLoop, body -> nodeList.onHeartbeat(HeartbeatCodec.decode(body)));
    }

    Future<Void> start() {
        loop.runOnContext(turn -> {
            local.setPeriodic(HEARTBEAT_MILLIS, timer -> publishHeartbeat());
            local.setPeriodic(REQUEST_INTERVAL_MILLIS, timer -> ask());
        });
        return connection.start(this).onSuccess(joined -> events.accept("joined " + connection.session()));
    }

    /** Starts or stops the requests. A start forgets those that were lost so far. */
    void ask(boolean enabled) {
        loop.runOnContext(turn -> {
            asking = enabled;
            reported.clear();
            if (enabled) {
                trafficBySessions.values().forEach(traffic -> traffic.asked = traffic.answered);
            }
        });
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    // ---------------------------------------------------------------- heartbeats

    private void publishHeartbeat() {
        beats++;
        if (beats % HEARTBEATS_PER_EVENT == 0) {
            events.accept("beats " + beats);
        }
        if (connection.counters().joins().sum() > joins) {
            events.accept("merged " + ++joins);
        }
        if (members != connection.memberCount()) {
            members = connection.memberCount();
            events.accept("members " + members);
        }
        if (connection.isJoined()) {
            connection.publish(EventBusAddresses.HEARTBEATS, HeartbeatCodec.encode(heartbeat(connection.session())));
        }
        Set<String> silentNow = new TreeSet<>();
        nodeList.snapshot().nodes().stream()
                .filter(nodeList::isSilent)
                .forEach(other -> silentNow.add(other.name() + " " + other.session()));
        silentNow.stream().filter(other -> !silent.contains(other)).forEach(other -> events.accept("silent " + other));
        silent = silentNow;
    }

    private Heartbeat heartbeat(String session) {
        Heartbeat.Node node = new Heartbeat.Node(
                Role.CONTROLLER, name, session, OptionalInt.empty(), 0, "http://x", "zone", Release.OWN);
        return new Heartbeat(
                node, Optional.empty(), Optional.empty(), 0, PartitionReport.NONE, StoreReport.NONE, 0, now());
    }

    // ---------------------------------------------------------------- requests

    private void ask() {
        for (NodeInfo other : asking ? nodeList.snapshot().nodes() : List.<NodeInfo>of()) {
            String from = EventBusAddresses.remote(name, connection.session(), EventBusAddresses.MAIN_ENDPOINT);
            if (!nodeList.isSilent(other) && !other.name().equals(name)) {
                String between = other.name() + " " + connection.session() + " " + other.session();
                Traffic traffic = trafficBySessions.computeIfAbsent(between, first -> new Traffic());
                if (connection.send(
                        other.address(EventBusAddresses.MAIN_ENDPOINT), Buffer.buffer("?;" + from + ";" + between))) {
                    traffic.asked++;
                }
            }
        }
    }

    private void onMessage(Buffer body) {
        String[] fields = body.toString().split(";");
        if (fields[0].equals("?")) {
            connection.send(fields[1], Buffer.buffer("!;" + connection.session() + ";" + fields[2]));
        } else {
            trafficBySessions.get(fields[2]).answered++;
            reportOnce("answered " + fields[2]);
        }
    }

    /** Reports the number of unanswered requests for each pair of sessions. */
    void report() {
        loop.runOnContext(turn -> trafficBySessions.forEach(
                (between, traffic) -> events.accept("open " + between + " " + (traffic.asked - traffic.answered))));
    }

    // ---------------------------------------------------------------- events

    @Override
    public void onNodeExited(String session) {
        events.accept("ended " + session);
    }

    @Override
    public void onFailed(Throwable cause) {
        events.accept("failed " + cause.getMessage());
    }

    @Override
    public Optional<UUID> clusterId() {
        return Optional.empty();
    }

    @Override
    public boolean mayReturn(String session) {
        return true;
    }

    private void onNodeLeft(NodeInfo other) {
        events.accept("gone " + other.name() + " " + other.session());
    }

    private void reportOnce(String line) {
        if (reported.add(line)) {
            events.accept(line);
        }
    }
}
