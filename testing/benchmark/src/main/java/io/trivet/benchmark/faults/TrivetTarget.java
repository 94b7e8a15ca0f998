package io.trivet.benchmark.faults;

import io.trivet.api.ClusterStatus;
import io.trivet.support.LocalHttpClient;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A Trivet cluster that the user has already started. */
final class TrivetTarget implements FaultTarget {
    /** With this many candidates, every worker almost certainly leads some of them. */
    private static final int CANDIDATES_PER_KEY = 4;

    private static final List<String> FAULT_KINDS = List.of("pause w", "kill w", "pause c", "pause pg");

    private final CounterStore store;
    private final LocalHttpClient http;
    private final List<EntryPoint> entryPoints;
    private final TrivetFaults faultFactory;
    private final String runId = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);

    private TrivetTarget(
            CounterStore store, LocalHttpClient http, AvailabilityOptions options, List<EntryPoint> entryPoints) {
        this.store = store;
        this.http = http;
        this.entryPoints = entryPoints;
        this.faultFactory = new TrivetFaults(options, entryPoints);
    }

    static Future<FaultTarget> connect(CounterStore store, LocalHttpClient http, AvailabilityOptions options) {
        List<Future<EntryPoint>> found =
                options.ports().stream().map(port -> identify(http, port)).toList();
        return Future.all(found)
                .map(all -> new TrivetTarget(
                        store, http, options, found.stream().map(Future::result).toList()));
    }

    private static Future<EntryPoint> identify(LocalHttpClient http, int port) {
        return status(http, port).map(status -> new EntryPoint(status.answeredBy(), port));
    }

    private static Future<ClusterStatus> status(LocalHttpClient http, int port) {
        return http.getJson(port, "/v1/cluster").map(json -> ClusterStatus.of(json.getMap()));
    }

    @Override
    public String title() {
        return "Trivet at " + entryPoints.stream().map(EntryPoint::toString).collect(Collectors.joining(", "));
    }

    @Override
    public List<EntryPoint> entryPoints() {
        return entryPoints;
    }

    @Override
    public CounterStore store() {
        return store;
    }

    @Override
    public Future<List<String>> keys(String client, int count) {
        List<String> candidates = IntStream.range(0, count * CANDIDATES_PER_KEY)
                .mapToObj(number -> "strip/" + runId + "/" + client + "/" + number)
                .toList();
        List<Future<JsonObject>> answers = candidates.stream()
                .map(key -> http.getJson(entryPoints.get(0).port(), "/v1/mapping?key=" + key))
                .toList();
        return Future.all(answers).map(all -> {
            Map<String, String> leaders = new TreeMap<>();
            IntStream.range(0, candidates.size())
                    .forEach(i -> leaders.put(
                            candidates.get(i), answers.get(i).result().getString("preferred_leader")));
            return spreadKeys(leaders, count);
        });
    }

    /** Takes keys from each leader in turn, so that a client depends on all leaders equally. */
    static List<String> spreadKeys(Map<String, String> leaderByKey, int count) {
        Map<String, Deque<String>> keysByLeader = new TreeMap<>();
        new TreeMap<>(leaderByKey)
                .forEach((key, leader) -> keysByLeader
                        .computeIfAbsent(leader, created -> new ArrayDeque<>())
                        .add(key));
        Collection<Deque<String>> remaining = keysByLeader.values();
        List<String> chosen = new ArrayList<>();
        while (chosen.size() < Math.min(count, leaderByKey.size())) {
            remaining.removeIf(Deque::isEmpty);
            remaining.stream().limit(count - chosen.size()).map(Deque::remove).forEach(chosen::add);
        }
        return chosen;
    }

    /** Cycles through the kinds of fault, and picks a different node each time. */
    @Override
    public List<String> faultRotation() {
        int workers = countNodes("w");
        int controllers = countNodes("c");
        List<String> faults = new ArrayList<>();
        for (int round = 0; round < workers; round++) {
            for (int kind = 0; kind < FAULT_KINDS.size(); kind++) {
                String prefix = FAULT_KINDS.get(kind);
                int nodes = prefix.endsWith(" c") ? controllers : workers;
                if (nodes > 0) {
                    faults.add(prefix + ((round + kind + 1) % nodes + 1));
                }
            }
        }
        return faults;
    }

    private int countNodes(String prefix) {
        return (int) entryPoints.stream()
                .filter(entryPoint -> entryPoint.name().matches(prefix + "\\d+"))
                .count();
    }

    @Override
    public Future<Fault> fault(String text) {
        return Future.succeededFuture(faultFactory.fault(text));
    }

    @Override
    public Future<Boolean> isReady(EntryPoint entryPoint) {
        return http.isOk(entryPoint.port(), "/health/ready");
    }

    @Override
    public Future<Boolean> isFullyRecovered() {
        List<Future<Boolean>> all =
                new ArrayList<>(entryPoints.stream().map(this::isReady).toList());
        EntryPoint first = entryPoints.get(0);
        all.add(status(http, first.port()).map(TrivetTarget::isSettled));
        all.add(http.getJson(first.port(), "/v1/partitions").map(TrivetTarget::hasOnlyPreferredLeaders));
        return Future.all(all)
                .map(answered -> all.stream().allMatch(Future::result))
                .otherwise(false);
    }

    private static boolean isSettled(ClusterStatus cluster) {
        return cluster.partitions().areSettled()
                && cluster.nodes().stream().allMatch(node -> node.status().equals("UP"));
    }

    private static boolean hasOnlyPreferredLeaders(JsonObject page) {
        return page.getJsonArray("partitions").stream()
                .map(JsonObject.class::cast)
                .allMatch(each -> each.getString("preferred_leader").equals(each.getString("leader")));
    }

    /** Leaves the user's cluster running. */
    @Override
    public void close() {}
}
