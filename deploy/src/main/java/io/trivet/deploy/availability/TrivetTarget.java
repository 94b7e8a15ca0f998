package io.trivet.deploy.availability;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A cluster of Trivet that runs already. */
final class TrivetTarget implements FaultTarget {
    /** Among so many keys each worker leads some, as good as always. */
    private static final int CANDIDATES_PER_KEY = 4;

    private static final List<String> PENDING_WORK_FIELDS =
            List.of("moving", "waiting", "under_replicated", "unavailable");
    private static final List<String> FAULT_KINDS = List.of("pause w", "kill w", "pause c", "pause pg");

    private final CounterStore store;
    private final LocalHttpClient http;
    private final List<FaultTarget.EntryPoint> entryPoints;
    private final Optional<ShellFault> shell;
    private final Set<FaultTarget.EntryPoint> shellAway;
    private final TrivetFaults local;
    private final String runId = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);

    private TrivetTarget(
            CounterStore store,
            LocalHttpClient http,
            AvailabilityOptions options,
            List<FaultTarget.EntryPoint> entryPoints) {
        this.store = store;
        this.http = http;
        this.entryPoints = entryPoints;
        this.shell = options.shell();
        this.shellAway = entryPoints.stream()
                .filter(entryPoint -> options.offlinePorts().contains(entryPoint.port()))
                .collect(Collectors.toUnmodifiableSet());
        this.local = new TrivetFaults(options.data(), entryPoints);
    }

    /** Asks at each port who is there. */
    static Future<FaultTarget> connect(CounterStore store, LocalHttpClient http, AvailabilityOptions options) {
        List<Future<FaultTarget.EntryPoint>> found =
                options.ports().stream().map(port -> named(http, port)).toList();
        return Future.all(found)
                .map(all -> new TrivetTarget(
                        store, http, options, found.stream().map(Future::result).toList()));
    }

    private static Future<FaultTarget.EntryPoint> named(LocalHttpClient http, int port) {
        FaultTarget.EntryPoint unnamed = new FaultTarget.EntryPoint("port", port);
        return http.getJson(unnamed, "/v1/cluster")
                .map(json -> new FaultTarget.EntryPoint(json.getString("answered_by"), port));
    }

    @Override
    public String title() {
        return "Trivet at "
                + entryPoints.stream().map(FaultTarget.EntryPoint::toString).collect(Collectors.joining(", "));
    }

    @Override
    public List<FaultTarget.EntryPoint> entryPoints() {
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
                .map(key -> http.getJson(entryPoints.get(0), "/v1/mapping?key=" + key))
                .toList();
        return Future.all(answers).map(all -> {
            Map<String, String> leaders = new TreeMap<>();
            IntStream.range(0, candidates.size())
                    .forEach(i -> leaders.put(
                            candidates.get(i), answers.get(i).result().getString("preferred_leader")));
            return Keys.spread(leaders, count);
        });
    }

    // ---------------------------------------------------------------- faults

    /** One kind after the other, and each time another worker. */
    @Override
    public List<String> faultRotation() {
        int workers = (int) named("w").count();
        int controllers = (int) named("c").count();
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

    private Stream<FaultTarget.EntryPoint> named(String letter) {
        return entryPoints.stream().filter(entryPoint -> entryPoint.name().matches(letter + "\\d+"));
    }

    @Override
    public Future<FaultTarget.Fault> fault(String text) {
        return Future.succeededFuture(
                shell.map(commands -> commands.fault(shellAway)).orElseGet(() -> local.fault(text)));
    }

    // ---------------------------------------------------------------- health

    @Override
    public Future<Boolean> isReady(FaultTarget.EntryPoint entryPoint) {
        return http.isOk(entryPoint, "/health/ready");
    }

    @Override
    public Future<Boolean> isFullyRecovered() {
        List<Future<Boolean>> all =
                new ArrayList<>(entryPoints.stream().map(this::isReady).toList());
        FaultTarget.EntryPoint first = entryPoints.get(0);
        all.add(http.getJson(first, "/v1/cluster").map(TrivetTarget::isSettled));
        all.add(http.getJson(first, "/v1/partitions").map(TrivetTarget::hasOnlyPreferredLeaders));
        return Future.all(all)
                .map(answered -> all.stream().allMatch(Future::result))
                .otherwise(false);
    }

    private static boolean isSettled(JsonObject cluster) {
        JsonObject progress = cluster.getJsonObject("progress", new JsonObject());
        return PENDING_WORK_FIELDS.stream().allMatch(name -> progress.getInteger(name, 0) == 0)
                && objects(cluster.getJsonArray("nodes"))
                        .allMatch(node -> node.getString("status").equals("UP"));
    }

    private static boolean hasOnlyPreferredLeaders(JsonObject page) {
        return objects(page.getJsonArray("partitions"))
                .allMatch(each -> each.getString("preferred_leader").equals(each.getString("leader")));
    }

    private static Stream<JsonObject> objects(JsonArray array) {
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject);
    }

    /** It was there before, and stays. */
    @Override
    public void close() {}
}
