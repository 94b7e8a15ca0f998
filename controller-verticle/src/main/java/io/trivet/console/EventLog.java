package io.trivet.console;

import io.trivet.console.EventDetector.Kind;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.membership.NodeHealth;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Keeps the latest cluster events for the console. Recording starts once the cluster is available, and continues while
 * no page is open. Events during a freeze of this controller get the time at which it resumed.
 */
final class EventLog {
    private static final int MAX_EVENTS = 60;
    /** No failover can have happened this soon after a worker's heartbeat. */
    private static final long FRESH_HEARTBEAT_MILLIS = 250;

    private final LongSupplier wallClock;
    private final Deque<JsonObject> events = new ArrayDeque<>();
    private final Map<String, List<Integer>> ledPartitions = new HashMap<>();
    private final Map<String, FailoverProgress> failovers = new HashMap<>();
    private final Map<String, Long> silentSince = new HashMap<>();
    private final Set<String> failedDatabases = new HashSet<>();
    private final List<String> awaitingLeadership = new ArrayList<>();
    private Optional<ClusterSnapshot> last = Optional.empty();

    EventLog(LongSupplier wallClock) {
        this.wallClock = wallClock;
    }

    /**
     * @param now monotonic time in milliseconds
     */
    void observe(ClusterInfo cluster, long now) {
        if (cluster.map().isPresent()) {
            update(ClusterSnapshot.of(cluster, now));
        }
    }

    void update(ClusterSnapshot snapshot) {
        if (last.isEmpty() && !snapshot.isFullyAvailable()) {
            return;
        }
        if (last.isEmpty()) {
            add(
                    Kind.RECOVERY,
                    "",
                    "The cluster is available: " + snapshot.preferredLeaders().size() + " partitions on "
                            + snapshot.workerCount() + " workers.");
        }
        last.ifPresent(before -> {
            EventDetector.between(before, snapshot, failedDatabases)
                    .forEach(event -> add(event.kind(), event.node(), event.text()));
            snapshot.nodes().values().forEach(node -> checkHealth(before, snapshot, node));
        });
        failovers.values().forEach(failover -> failover.update(snapshot));
        reportFailovers(snapshot);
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
        }
    }

    private void nodeWentSilent(ClusterSnapshot snapshot, NodeStatus node) {
        String name = node.node().name();
        long since = snapshot.at() - Math.max(0, node.heartbeatAgeMillis());
        silentSince.put(name, since);
        awaitingLeadership.remove(name);
        if (node.role() == Role.WORKER && node.node().number().isPresent()) {
            failovers.put(
                    name,
                    new FailoverProgress(
                            name, node.node().number().getAsInt(), since, ledPartitions.getOrDefault(name, List.of())));
        }
    }

    private void nodeReturned(ClusterSnapshot snapshot, NodeStatus node) {
        String name = node.node().name();
        Optional.ofNullable(failovers.remove(name))
                .ifPresent(failover -> add(Kind.FAILURE, name, failover.describe(snapshot)));
        add(
                Kind.RECOVERY,
                name,
                name + " answers again after "
                        + FailoverProgress.formatDuration(snapshot.at() - silentSince.remove(name)) + ".");
        if (node.role() == Role.WORKER) {
            awaitingLeadership.add(name);
        }
    }

    private void reportFailovers(ClusterSnapshot snapshot) {
        List.copyOf(failovers.keySet()).stream()
                .filter(name -> failovers.get(name).isReadyToReport(snapshot))
                .forEach(name -> add(Kind.FAILURE, name, failovers.remove(name).describe(snapshot)));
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

    /** Measures how long the partitions of a silent worker take to get new leaders. */
    private static final class FailoverProgress {
        /** An unfinished failover is reported after this time. */
        private static final long REPORT_AFTER_MILLIS = 8_000;

        private final String name;
        private final int number;
        private final long silentSince;
        private final List<Integer> led;
        private final List<Integer> waiting;
        private long firstFailoverAt;
        private long lastFailoverAt;

        /**
         * @param led the partitions that the worker led at its last heartbeat
         */
        FailoverProgress(String name, int number, long silentSince, List<Integer> led) {
            this.name = name;
            this.number = number;
            this.silentSince = silentSince;
            this.led = List.copyOf(led);
            this.waiting = new ArrayList<>(led);
            this.firstFailoverAt = silentSince;
            this.lastFailoverAt = silentSince;
        }

        void update(ClusterSnapshot snapshot) {
            if (waiting.removeIf(partition -> snapshot.hasOtherLeaderThan(partition, number))) {
                firstFailoverAt = firstFailoverAt == silentSince ? snapshot.at() : firstFailoverAt;
                lastFailoverAt = snapshot.at();
            }
        }

        boolean isReadyToReport(ClusterSnapshot snapshot) {
            return waiting.isEmpty() || snapshot.at() - silentSince > REPORT_AFTER_MILLIS;
        }

        String describe(ClusterSnapshot snapshot) {
            if (led.isEmpty()) {
                return name + " stopped answering. It led no partitions, so no failover was needed.";
            }
            String text =
                    name + " stopped answering; " + (waiting.isEmpty() ? describeFinished() : describeUnfinished());
            return snapshot.progress().unavailable() == 0 && waiting.isEmpty()
                    ? text + "; nothing was lost."
                    : text + ".";
        }

        /** Reports two times, because partitions with client requests fail over sooner than idle partitions. */
        private String describeFinished() {
            String last = formatDuration(lastFailoverAt - silentSince);
            return led.size() == 1
                    ? "its partition failed over within " + last
                    : "the first of its " + led.size() + " partitions failed over within "
                            + formatDuration(firstFailoverAt - silentSince) + ", the last within " + last;
        }

        private String describeUnfinished() {
            return (led.size() - waiting.size()) + " of its " + led.size() + " partitions have failed over so far";
        }

        static String formatDuration(long millis) {
            return millis < 1_000 ? millis + " ms" : millis < 10_000 ? tenths(millis) + " s" : millis / 1_000 + " s";
        }

        private static String tenths(long millis) {
            return millis / 1_000 + "." + millis % 1_000 / 100;
        }
    }
}
