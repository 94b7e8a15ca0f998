package io.trivet.activity;

import static io.trivet.activity.ActivityRecorder.STEP_MILLIS;

import io.trivet.activity.ActivityCounts.Histogram;
import io.trivet.auth.User;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.NodeHealth;
import io.trivet.http.backend.NodeStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Adds up the answers of all nodes, and compares the nodes. Any thread may read the result. */
public final class ClusterActivity {
    private static final long SLOW_MICROS = 20_000;
    private static final int SLOW_FACTOR = 4;
    private static final int MIN_SAMPLES = 20;
    // Waits of seconds leave time for only a few samples in a minute.
    private static final int MIN_STALLED_SAMPLES = 5;
    private static final long STALLED_MICROS = 1_000_000;
    /** This percentile ignores a single pause, and shows a lasting change after a quarter of a minute. */
    private static final int TYPICAL = 75;

    private final Map<String, ActivityCounts> nodes = new TreeMap<>();
    private final Map<Long, ActivityCounts> steps = new TreeMap<>();
    private final ActivityPeriod minute = new ActivityPeriod();
    private final Map<String, Long> watchesByUser = new TreeMap<>();
    private final Map<String, List<String>> heldResourcesByUser = new TreeMap<>();
    private final List<LoadFinding> findings = new ArrayList<>();
    private final JsonObject forAllUsers;

    /** @param snapshots by name, the answer of each node that has answered */
    public ClusterActivity(String self, List<NodeStatus> expected, Map<String, Bytes> snapshots, long nowMillis) {
        long minuteMillis = (ActivityRecorder.STEPS_PER_MINUTE - 1) * STEP_MILLIS + nowMillis % STEP_MILLIS;
        JsonArray figures = new JsonArray();
        snapshots.forEach((name, bytes) -> figures.add(add(name, bytes, minuteMillis / 1e3)));
        ActivityCounts lastStep = steps.getOrDefault(nowMillis / STEP_MILLIS - 1, new ActivityCounts());
        if (lastStep.percentileMicros(Histogram.REQUEST, 99).orElse(0L) > SLOW_MICROS) {
            findFloods();
        }
        heldResourcesByUser.forEach((user, held) -> findings.add(
                ofUser("user_share", user, "holds most of a limit: the " + String.join(", the ", held) + ".")));
        for (String name : nodes.keySet()) {
            // A slow node also sees its commits late, so these say nothing about its disk.
            compare(name, Histogram.EVENT_LOOP_DELAY, "slow_node", name + " is slow: its tasks wait")
                    .or(() -> compare(name, Histogram.COMMIT, "slow_disk", name + " has a slow disk: its commits take"))
                    .ifPresent(findings::add);
        }
        JsonArray missing = new JsonArray(expected.stream()
                .filter(status -> !nodes.containsKey(status.node().name()))
                .map(status -> JsonObject.of("node", status.node().name(), "reason", explainSilence(status)))
                .toList());
        forAllUsers = JsonObject.of("answered_by", self, "missing", missing, "nodes", figures)
                .put("step_seconds", STEP_MILLIS / 1_000)
                .put("series", series(nowMillis / STEP_MILLIS));
    }

    private void findFloods() {
        if (minute.hasFloodedKey()) {
            // All users see the findings, so they must not name a key.
            findings.add(
                    new LoadFinding("flood", Optional.empty(), Optional.empty(), "One key is flooded with requests."));
        }
        String text = "floods the cluster: its requests took most of the time in the last minute.";
        minute.floodingUser().ifPresent(user -> findings.add(ofUser("user_flood", user, text)));
    }

    private static LoadFinding ofUser(String kind, String user, String text) {
        return new LoadFinding(kind, Optional.empty(), Optional.of(user), text);
    }

    /** Adds the snapshot of a node to the sums, and returns that node's own figures. */
    private JsonObject add(String name, Bytes bytes, double seconds) {
        ByteReader snapshot = new ByteReader(bytes.array());
        ActivityPeriod period = ActivityPeriod.read(snapshot);
        ActivityCounts own = period.counts;
        minute.addAll(period);
        nodes.put(name, own);
        snapshot.readMap(ByteReader::readVarint, ActivityCounts::read)
                .forEach((step, counts) -> steps.merge(step, counts, ActivityCounts::addAll));
        JsonObject json = own.requestsToJson(seconds).put("name", name);
        snapshot.readMap(ByteReader::readString, ByteReader::readVarint).forEach(json::put);
        snapshot.readMap(ByteReader::readString, ByteReader::readVarint)
                .forEach((user, watches) -> watchesByUser.merge(user, watches, Long::sum));
        snapshot.readMap(ByteReader::readString, ByteReader::readString)
                .forEach((resource, user) -> heldResourcesByUser
                        .computeIfAbsent(user, first -> new ArrayList<>())
                        .add(resource + " of " + name));
        own.percentileMicros(Histogram.EVENT_LOOP_DELAY, TYPICAL).ifPresent(micros -> json.put("delay_micros", micros));
        own.percentileMicros(Histogram.COMMIT, TYPICAL).ifPresent(micros -> json.put("commit_micros", micros));
        return json.put("cpu_percent", Math.round(100 * own.get(ActivityCounts.Count.CPU_MICROS) / 1e6 / seconds));
    }

    /** Returns the response to {@code GET /v1/activity}. */
    public JsonObject toJson(User reader) {
        List<JsonObject> visible =
                findings.stream().map(found -> found.toJson(reader)).toList();
        return minute.tablesToJson(reader, watchesByUser).mergeIn(forAllUsers).put("findings", new JsonArray(visible));
    }

    public List<LoadFinding> findings() {
        return List.copyOf(findings);
    }

    /** Returns each group's share of the last minute's requests. A group with a light load is left out. */
    public Map<String, Long> groupRequestPercents() {
        return minute.groupRequestPercents();
    }

    private static String explainSilence(NodeStatus status) {
        return status.health() == NodeHealth.DOWN ? "is down" : "did not answer";
    }

    /** Returns a finding if the node is much slower than the median of all nodes. */
    private Optional<LoadFinding> compare(String name, Histogram histogram, String kind, String problem) {
        long own = nodes.get(name).percentileMicros(histogram, TYPICAL).orElse(0L);
        if (nodes.get(name).samples(histogram) < (own > STALLED_MICROS ? MIN_STALLED_SAMPLES : MIN_SAMPLES)) {
            return Optional.empty();
        }
        List<Long> all = nodes.values().stream()
                .flatMap(node -> node.percentileMicros(histogram, TYPICAL).stream())
                .sorted()
                .toList();
        long median = all.get((all.size() - 1) / 2);
        String times = String.format(Locale.ROOT, " %.1f ms, against %.1f ms on other nodes.", own / 1e3, median / 1e3);
        LoadFinding finding = new LoadFinding(kind, Optional.of(name), Optional.empty(), problem + times);
        return own > Math.max(SLOW_MICROS, SLOW_FACTOR * median) ? Optional.of(finding) : Optional.empty();
    }

    private JsonArray series(long currentStep) {
        long seconds = STEP_MILLIS / 1_000;
        JsonArray series = new JsonArray();
        for (long step = currentStep - ActivityRecorder.STEPS; step < currentStep; step++) {
            ActivityCounts sum = steps.getOrDefault(step, new ActivityCounts());
            series.add(JsonObject.of("time", step * seconds).mergeIn(sum.requestsToJson(seconds)));
        }
        return series;
    }
}
