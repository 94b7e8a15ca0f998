package io.trivet.console;

import io.trivet.console.EventDetector.Kind;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Role;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Logs the cluster's events, and keeps the latest for the console. Recording starts once the cluster is known to be
 * available or unavailable. Events during a freeze of this controller get the time at which it resumed.
 */
final class EventLog {
    private static final int MAX_EVENTS = 60;
    /** No failover can have happened this soon after a worker's heartbeat. */
    private static final long FRESH_HEARTBEAT_MILLIS = 250;
    /** Longer than a probe client's request can take. */
    private static final long AWAIT_CLIENTS_MILLIS = 30_000;

    /** Longer than any event or log line is held back. */
    private static final long CALM_MILLIS = 70_000;

    private final LongSupplier wallClock;
    private final ClientWaits waits;
    private final List<ReportedFailover> awaitingClients = new ArrayList<>();
    private final Deque<JsonObject> events = new ArrayDeque<>();
    private final Map<String, List<Integer>> ledPartitions = new HashMap<>();
    private final Map<String, FailoverProgress> failovers = new HashMap<>();
    private final Map<String, Long> silentSince = new HashMap<>();
    private final Map<String, Long> failedDatabases = new HashMap<>();
    private final List<String> awaitingLeadership = new ArrayList<>();
    private final EventLogger logger = new EventLogger();
    private Optional<ClusterSnapshot> last = Optional.empty();
    private boolean wasAvailable;
    private List<Object> lastOutline = List.of();
    private long calmSince;

    EventLog(LongSupplier wallClock, ClientWaits waits) {
        this.wallClock = wallClock;
        this.waits = waits;
    }

    private record ReportedFailover(JsonObject event, long from, long to) {}

    /**
     * @param now monotonic time in milliseconds
     */
    void observe(ClusterInfo cluster, long now) {
        if (cluster.map().isPresent() && !isCalm(cluster, now)) {
            update(ClusterSnapshot.of(cluster, now));
        }
    }

    /** A snapshot visits every partition. A healthy cluster needs none while its map and its nodes stay the same. */
    private boolean isCalm(ClusterInfo cluster, long now) {
        List<Object> outline =
                new ArrayList<>(List.of(cluster.map().map(ClusterMap::version), cluster.activeController()));
        boolean healthy = wasAvailable;
        for (NodeStatus node : cluster.nodes()) {
            outline.add(List.of(node.node(), node.stats().leaderCount()));
            healthy &= node.health() == NodeHealth.UP && node.reportsNoProblem();
        }
        if (!healthy || !outline.equals(lastOutline)) {
            lastOutline = outline;
            calmSince = now;
        }
        return now - calmSince > CALM_MILLIS;
    }

    void update(ClusterSnapshot snapshot) {
        if (last.isEmpty()
                && !snapshot.isFullyAvailable()
                && snapshot.progress().unavailable() == 0) {
            return;
        }
        logger.tick(snapshot.at());
        if (!wasAvailable && snapshot.isFullyAvailable()) {
            wasAvailable = true;
            add(
                    Kind.RECOVERY,
                    "",
                    "The cluster is available: " + snapshot.preferredLeaders().size() + " partitions on "
                            + snapshot.workerCount() + " workers.");
        }
        ClusterSnapshot before = last.orElseGet(snapshot::withHealthyPartitions);
        EventDetector.between(before, snapshot, failedDatabases)
                .forEach(event -> add(event.kind(), event.node(), event.text()));
        snapshot.nodes().values().forEach(node -> checkHealth(before, snapshot, node));
        failovers.values().forEach(failover -> failover.update(snapshot));
        reportFailovers(snapshot);
        awaitingClients.removeIf(
                failover -> addClientResults(failover) || snapshot.at() - failover.to() > AWAIT_CLIENTS_MILLIS);
        reportRestoredLeaders(snapshot);
        snapshot.nodes().values().forEach(node -> rememberLedPartitions(snapshot, node));
        last = Optional.of(snapshot);
    }

    private void checkHealth(ClusterSnapshot before, ClusterSnapshot snapshot, NodeStatus node) {
        String name = node.node().name();
        boolean wasUp = Optional.ofNullable(before.nodes().get(name))
                .map(earlier -> earlier.health() == NodeHealth.UP)
                .orElse(false);
        boolean isUp = node.health() == NodeHealth.UP;
        if (wasUp && !isUp) {
            nodeWentSilent(snapshot, node);
        } else if (isUp && silentSince.containsKey(name)) {
            nodeReturned(snapshot, node);
        } else if (node.health() == NodeHealth.DOWN && silentSince.putIfAbsent(name, snapshot.at()) == null) {
            add(Kind.FAILURE, name, name + " is down.");
        }
    }

    private void nodeWentSilent(ClusterSnapshot snapshot, NodeStatus node) {
        String name = node.node().name();
        long since = snapshot.at() - Math.max(0, node.heartbeatAgeMillis());
        silentSince.put(name, since);
        awaitingLeadership.remove(name);
        if (node.role() == Role.WORKER && node.node().number().isPresent() && !node.isLeaving()) {
            failovers.put(
                    name,
                    new FailoverProgress(
                            name, node.node().number().getAsInt(), since, ledPartitions.getOrDefault(name, List.of())));
        }
    }

    private void nodeReturned(ClusterSnapshot snapshot, NodeStatus node) {
        String name = node.node().name();
        Optional.ofNullable(failovers.remove(name)).ifPresent(failover -> report(failover, snapshot));
        add(
                Kind.RECOVERY,
                name,
                name + " answers again after " + formatDuration(snapshot.at() - silentSince.remove(name)) + ".");
        if (node.role() == Role.WORKER) {
            awaitingLeadership.add(name);
        }
    }

    private void reportFailovers(ClusterSnapshot snapshot) {
        List.copyOf(failovers.keySet()).stream()
                .filter(name -> failovers.get(name).isReadyToReport(snapshot))
                .forEach(name -> report(failovers.remove(name), snapshot));
    }

    private void report(FailoverProgress failover, ClusterSnapshot snapshot) {
        add(Kind.FAILURE, failover.name, failover.describe(snapshot));
        awaitingClients.add(new ReportedFailover(events.getLast(), failover.silentSince, snapshot.at()));
    }

    /** Completes the event's text. Returns false if the probe clients have no results for it. */
    private boolean addClientResults(ReportedFailover failover) {
        Optional<String> sentence =
                waits.between(failover.from(), failover.to()).map(EventLog::describe);
        JsonObject event = failover.event();
        sentence.ifPresent(text -> event.put("text", event.getString("text") + " " + text));
        return sentence.isPresent();
    }

    private static String describe(ClientWaits.Results results) {
        return switch (results.failed()) {
            case 0 ->
                "The test clients waited at most " + formatDuration(results.longestMillis())
                        + ", and no request failed.";
            case 1 -> "One request of the test clients failed.";
            default -> results.failed() + " requests of the test clients failed.";
        };
    }

    private static String formatDuration(long millis) {
        if (millis < 1_000) {
            return millis + " ms";
        }
        return millis / 1_000 + (millis < 10_000 ? "." + millis % 1_000 / 100 : "") + " s";
    }

    private void reportRestoredLeaders(ClusterSnapshot snapshot) {
        for (String name : List.copyOf(awaitingLeadership)) {
            NodeStatus node = snapshot.nodes().get(name);
            int number = node == null ? -1 : node.node().number().orElse(-1);
            long preferred = snapshot.preferredLeaders().stream()
                    .filter(leader -> leader == number)
                    .count();
            long leads = snapshot.ledBy(number).size();
            if (preferred > 0 && leads >= preferred && snapshot.progress().remaining() == 0) {
                awaitingLeadership.remove(name);
                add(Kind.RECOVERY, name, name + " leads its " + leads + " partitions again.");
            }
        }
    }

    private void rememberLedPartitions(ClusterSnapshot snapshot, NodeStatus node) {
        if (node.heartbeatAgeMillis() != NodeStatus.NEVER_HEARD && node.heartbeatAgeMillis() < FRESH_HEARTBEAT_MILLIS) {
            node.node()
                    .number()
                    .ifPresent(number -> ledPartitions.put(node.node().name(), snapshot.ledBy(number)));
        }
    }

    private void add(Kind kind, String node, String text) {
        logger.log(new EventDetector.Event(kind, node, text));
        events.addLast(new JsonObject()
                .put("at", wallClock.getAsLong())
                .put("kind", kind.name().toLowerCase(Locale.ROOT))
                .put("node", node)
                .put("text", text));
        if (events.size() > MAX_EVENTS) {
            events.removeFirst();
        }
    }

    /** The events, oldest first. */
    JsonArray toJson() {
        JsonArray json = new JsonArray();
        events.forEach(json::add);
        return json;
    }

    /**
     * Follows the partitions of a silent worker until they have new leaders. It reports no time, because a controller
     * learns of a failover seconds after clients are served again, and idle partitions fail over late.
     */
    private static final class FailoverProgress {
        /** An unfinished failover is reported after this time. */
        private static final long REPORT_AFTER_MILLIS = 8_000;

        private final String name;
        private final int number;
        private final long silentSince;
        private final List<Integer> led;
        private final List<Integer> waiting;

        /**
         * @param led the partitions that the worker led at its last heartbeat
         */
        FailoverProgress(String name, int number, long silentSince, List<Integer> led) {
            this.name = name;
            this.number = number;
            this.silentSince = silentSince;
            this.led = List.copyOf(led);
            this.waiting = new ArrayList<>(led);
        }

        void update(ClusterSnapshot snapshot) {
            waiting.removeIf(partition -> snapshot.hasOtherLeaderThan(partition, number));
        }

        boolean isReadyToReport(ClusterSnapshot snapshot) {
            return waiting.isEmpty() || snapshot.at() - silentSince > REPORT_AFTER_MILLIS;
        }

        String describe(ClusterSnapshot snapshot) {
            if (led.isEmpty()) {
                return name + " stopped answering. It led no partitions, so no failover was needed.";
            }
            String start = name + " stopped answering; ";
            if (!waiting.isEmpty()) {
                return start + (led.size() - waiting.size()) + " of its " + led.size()
                        + " partitions have failed over so far.";
            }
            return start + (led.size() == 1 ? "its partition" : "its " + led.size() + " partitions") + " failed over"
                    + (snapshot.progress().unavailable() == 0 ? ", and nothing was lost." : ".");
        }
    }
}
