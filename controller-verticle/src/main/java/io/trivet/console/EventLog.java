package io.trivet.console;

import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.membership.NodeHealth;
import io.vertx.core.json.JsonArray;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The latest events of the cluster, as this controller has seen them. It begins when the cluster serves, and looks on
 * all the time, so that who comes later can read what happened before. What happened while this controller was frozen
 * itself it tells as of its waking.
 */
public final class EventLog {
    private static final int MAX_EVENTS = 60;
    /** Heard just now: nobody can have taken over from it yet. */
    private static final long FRESH_HEARTBEAT_MILLIS = 250;

    private final LongSupplier wallClock;
    private final Deque<ClusterEvent> events = new ArrayDeque<>();
    private final Map<String, List<Integer>> ledPartitions = new HashMap<>();
    private final Map<String, FailoverProgress> failovers = new HashMap<>();
    private final Map<String, Long> silentSince = new HashMap<>();
    private final Databases databases = new Databases();
    private final List<String> awaitingLeadership = new ArrayList<>();
    private Optional<ClusterSnapshot> last = Optional.empty();

    public EventLog(LongSupplier wallClock) {
        this.wallClock = wallClock;
    }

    /** @param now milliseconds of a clock that never goes back */
    public void observe(ClusterInfo cluster, long now) {
        if (cluster.map().isPresent()) {
            update(ClusterSnapshot.of(cluster, now));
        }
    }

    void update(ClusterSnapshot glance) {
        if (last.isEmpty() && !glance.isFullyAvailable()) {
            return;
        }
        if (last.isEmpty()) {
            add(
                    ClusterEvent.Kind.WELL,
                    "",
                    "The cluster serves: " + glance.preferredLeaders().size() + " partitions on " + glance.workerCount()
                            + " workers.");
        }
        last.ifPresent(before -> {
            EventDetector.between(before, glance).forEach(this::add);
            databases.see(before, glance).forEach(this::add);
            glance.nodes().values().forEach(node -> checkHealth(before, glance, node));
        });
        failovers.values().forEach(failover -> failover.update(glance));
        reportFailovers(glance);
        reportRestoredLeaders(glance);
        glance.nodes().values().forEach(node -> rememberLedPartitions(glance, node));
        last = Optional.of(glance);
    }

    private void checkHealth(ClusterSnapshot before, ClusterSnapshot glance, NodeStatus node) {
        String name = node.node().name();
        boolean wasUp = Optional.ofNullable(before.nodes().get(name))
                .map(earlier -> earlier.health() == NodeHealth.UP)
                .orElse(false);
        boolean isUp = node.health() == NodeHealth.UP;
        if (wasUp && !isUp) {
            nodeWentSilent(glance, node);
        } else if (isUp && silentSince.containsKey(name)) {
            nodeReturned(glance, node);
        }
    }

    private void nodeWentSilent(ClusterSnapshot glance, NodeStatus node) {
        String name = node.node().name();
        long since = glance.at() - Math.max(0, node.heartbeatAgeMillis());
        silentSince.put(name, since);
        awaitingLeadership.remove(name);
        if (node.role() == Role.WORKER && node.node().number().isPresent()) {
            failovers.put(
                    name,
                    new FailoverProgress(
                            name, node.node().number().getAsInt(), since, ledPartitions.getOrDefault(name, List.of())));
        }
    }

    private void nodeReturned(ClusterSnapshot glance, NodeStatus node) {
        String name = node.node().name();
        Optional.ofNullable(failovers.remove(name))
                .ifPresent(failover -> add(ClusterEvent.Kind.HARM, name, failover.describe(glance)));
        add(
                ClusterEvent.Kind.WELL,
                name,
                name + " answers again, after "
                        + FailoverProgress.formatDuration(glance.at() - silentSince.remove(name)) + ".");
        if (node.role() == Role.WORKER) {
            awaitingLeadership.add(name);
        }
    }

    private void reportFailovers(ClusterSnapshot glance) {
        List.copyOf(failovers.keySet()).stream()
                .filter(name -> failovers.get(name).isReadyToReport(glance))
                .forEach(name ->
                        add(ClusterEvent.Kind.HARM, name, failovers.remove(name).describe(glance)));
    }

    private void reportRestoredLeaders(ClusterSnapshot glance) {
        for (String name : List.copyOf(awaitingLeadership)) {
            NodeStatus node = glance.nodes().get(name);
            int number = node == null ? -1 : node.node().number().orElse(-1);
            long preferred = glance.preferredLeaders().stream()
                    .filter(primary -> primary == number)
                    .count();
            long leads = glance.ledBy(number).size();
            if (preferred > 0 && leads >= preferred && glance.progress().remaining() == 0) {
                awaitingLeadership.remove(name);
                add(ClusterEvent.Kind.WELL, name, name + " leads its " + leads + " partitions again.");
            }
        }
    }

    private void rememberLedPartitions(ClusterSnapshot glance, NodeStatus node) {
        if (node.heartbeatAgeMillis() != NodeStatus.NEVER_HEARD && node.heartbeatAgeMillis() < FRESH_HEARTBEAT_MILLIS) {
            node.node()
                    .number()
                    .ifPresent(number -> ledPartitions.put(node.node().name(), glance.ledBy(number)));
        }
    }

    private void add(EventDetector.Change change) {
        add(change.kind(), change.node(), change.text());
    }

    private void add(ClusterEvent.Kind kind, String node, String text) {
        events.addLast(new ClusterEvent(wallClock.getAsLong(), kind, node, text));
        if (events.size() > MAX_EVENTS) {
            events.removeFirst();
        }
    }

    /** The oldest first. */
    public JsonArray toJson() {
        JsonArray json = new JsonArray();
        events.forEach(event -> json.add(event.toJson()));
        return json;
    }
}
