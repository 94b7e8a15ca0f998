package io.trivet.system.rest;

import static io.trivet.system.rest.LoadData.KIB;
import static io.trivet.system.rest.LoadData.MIB;
import static io.trivet.system.rest.LoadData.newKey;

import io.trivet.core.limit.LimitName;
import io.trivet.fixture.TestRun;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.rest.LoadClients.Reply;
import io.trivet.system.support.ParallelJobs;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClientResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Checks that a cluster serves every kind of request again, and has given back everything that a load has used. */
public final class ClusterRestCheck {
    /** The keys that this check leaves behind. */
    public static final String PREFIX = "probe/";

    /** The time for each check. */
    static final Duration PATIENCE = Duration.ofSeconds(TestRun.LONG ? 10 : 40);

    /** These metrics are not the use of a limit, but must be zero too. */
    private static final List<String> OTHER_METRICS =
            List.of("lock_waiters", "store_waiting_writes", "partitions_unavailable", "rpc_internal_errors_total");

    /** The request for the metrics needs a connection itself. */
    private static final Map<LimitName, Integer> OWN_CONNECTION =
            Map.of(LimitName.HTTP_CONNECTIONS, 1, LimitName.CONNECTIONS_PER_ADDRESS, 1);

    /** A leader keeps a request to a replica for this long if the replica has dropped it. */
    private static final Duration LOST_REQUEST_TIME = Duration.ofSeconds(15);

    /** A gateway keeps polling the workers for this long after its last watch has ended. */
    private static final Duration POLL_TIME = Duration.ofSeconds(35);

    /** Those polls may use this much, because waiting for their end would take longer than most loads. */
    private static final Map<LimitName, Integer> LINGERING_POLLS = Map.of(
            LimitName.WATCH_POLLS, 16,
            LimitName.RPC_REQUESTS, 16,
            LimitName.RPC_ADDRESS_REQUESTS, 16,
            LimitName.RPC_RECEIVED_REQUESTS, 16,
            LimitName.RPC_ADDRESS_BYTES, 64 * KIB,
            LimitName.MEMORY, 64 * KIB);

    /**
     * A site of the soak keeps one view open, and the other site keeps pulling from it. The view, its client, the link
     * and this check each need a connection or two.
     */
    private static final Map<LimitName, Integer> VIEW_AND_LINK = Map.of(
            LimitName.HTTP_WATCHERS, 1,
            LimitName.HTTP_CONNECTIONS, 8,
            LimitName.CONNECTIONS_PER_ADDRESS, 8);

    /** The client of that view keeps its other connections until they have been idle for at most this long. */
    private static final Duration IDLE_TIME = Duration.ofSeconds(60);

    private static final int PROBING_CLIENTS = 16;

    private final LoadedCluster cluster;

    public ClusterRestCheck(LoadedCluster cluster) {
        this.cluster = cluster;
    }

    void await() {
        await(LINGERING_POLLS, LOST_REQUEST_TIME);
    }

    public void awaitWithViewAndLink() {
        Map<LimitName, Integer> allowed = new HashMap<>(LINGERING_POLLS);
        allowed.putAll(VIEW_AND_LINK);
        await(allowed, IDLE_TIME);
    }

    private void await(Map<LimitName, Integer> allowed, Duration releaseTime) {
        try (LoadClients clients = cluster.newClients()) {
            awaitAll("partitions", cluster.groups(), clients, group -> probePartition(clients, PREFIX + group));
            awaitAll("nodes", cluster.ports(), clients, port -> probeNode(clients, port));
            TimedWait.until("waiting for a backup", PATIENCE, () -> probeBackup(clients));
        }
        cluster.ports().forEach(port -> awaitNothingInUse(port, allowed, releaseTime.plus(PATIENCE)));
        awaitSteadyDatabases();
    }

    /** Finds even the smallest leak in the limits that {@link #await()} allows the polls to use. */
    void awaitEndOfPolls() {
        cluster.ports().forEach(port -> awaitNothingInUse(port, Map.of(), POLL_TIME.plus(PATIENCE)));
    }

    /** Repeats only the probes that have failed. A wrong answer ends the check at once. */
    private static <T> void awaitAll(String what, List<T> items, LoadClients clients, Function<T, Future<?>> probe) {
        List<T> left = new ArrayList<>(items);
        TimedWait.until("waiting for all " + what + " to serve", PATIENCE, () -> {
            List<String> failures = new ArrayList<>();
            clients.forEach(
                    List.copyOf(left),
                    PROBING_CLIENTS,
                    item -> probe.apply(item)
                            .map(served -> left.remove(item))
                            .recover(failure -> failure instanceof GuaranteeViolation
                                    ? Future.failedFuture(failure)
                                    : Future.succeededFuture(failures.add(failure.getMessage()))));
            return failures.stream().findFirst().map(first -> left.size() + " fail. " + first);
        });
    }

    private static Future<?> probePartition(LoadClients clients, String group) {
        String key = newKey(group) + "/key";
        return expect(clients, HttpCall.of("PUT /v1/kv/" + key, "ripe"), "")
                .compose(written -> expect(clients, HttpCall.of("GET /v1/kv/" + key), "ripe"))
                .compose(read -> expect(clients, HttpCall.of("GET /v1/kv?values=true&prefix=" + key), "ripe"));
    }

    private Future<?> probeNode(LoadClients clients, int port) {
        String group = PREFIX + LoadData.anyOf(cluster.groups());
        String folder = newKey(group) + "/";
        String lock = "/v1/locks/" + newKey("lock") + "?prefix=" + group;
        String lease = LoadData.newId();
        List<HttpCall> calls = List.of(
                HttpCall.of("PUT /v1/kv/" + group + "large", "x".repeat(MIB)),
                HttpCall.of("GET /v1/kv/" + group + "large"),
                HttpCall.transaction(2, () -> LoadData.put(newKey(folder), 2 * KIB)),
                HttpCall.of("POST " + lock).withId(lease),
                HttpCall.of("DELETE " + lock + "&lease_id=" + lease));
        return clients.open(HttpCall.of("GET /v1/watch?prefix=" + folder).to(port))
                .compose(watch -> awaitEvent(watch, "ready")
                        .compose(ready -> Future.all(
                                awaitEvent(watch, folder),
                                ParallelJobs.run(
                                        calls.size(),
                                        1,
                                        i -> expect(clients, calls.get(i).to(port), "")))));
    }

    private static Future<?> awaitEvent(HttpClientResponse watch, String text) {
        Promise<Void> seen = Promise.promise();
        watch.exceptionHandler(seen::tryFail).handler(events -> {
            if (events.toString().contains(text)) {
                seen.tryComplete();
            }
        });
        return seen.future()
                .timeout(PATIENCE.toMillis() / 2, TimeUnit.MILLISECONDS)
                .recover(late -> Future.failedFuture("A watch gets no event with '" + text + "'."));
    }

    private static Optional<String> probeBackup(LoadClients clients) {
        Reply backup = clients.call(HttpCall.of("GET /v1/backup?prefix=nothing/"));
        return backup.isOk() && backup.body().toString().contains("\"moment\"")
                ? Optional.empty()
                : Optional.of("An empty backup gets " + backup);
    }

    private static Future<?> expect(LoadClients clients, HttpCall call, String text) {
        return clients.send(call).compose(reply -> {
            boolean isAnswered = reply.isOk() || reply.status() == 404;
            if (isAnswered && !reply.body().toString().contains(text)) {
                throw new GuaranteeViolation("%s must show '%s', but gets %s", call, text, reply);
            }
            return reply.isOk() ? Future.succeededFuture() : Future.failedFuture(call + " gets " + reply);
        });
    }

    /** Background work uses some limits for a moment. So each must be seen at rest once, but not all at once. */
    private void awaitNothingInUse(int port, Map<LimitName, Integer> allowed, Duration patience) {
        Map<String, Integer> most = new HashMap<>();
        List.of(OWN_CONNECTION, allowed).forEach(each -> each.forEach((limit, use) -> most.put(limit.label(), use)));
        Map<String, ToLongFunction<NodeMetrics>> uses = new TreeMap<>();
        OTHER_METRICS.forEach(name -> uses.put(name, metrics -> metrics.sum(name)));
        Stream.of(LimitName.values())
                .filter(limit -> limit.use() != LimitName.Use.CACHE)
                .forEach(limit -> uses.put(limit.label(), metrics -> metrics.ofLimit("used", limit)));
        TimedWait.until("waiting for the node on port " + port + " to rest", patience, () -> {
            NodeMetrics metrics = cluster.metrics(port);
            uses.entrySet().removeIf(use -> use.getValue().applyAsLong(metrics) <= most.getOrDefault(use.getKey(), 0));
            return uses.entrySet().stream()
                    .map(use -> use.getKey() + " is " + use.getValue().applyAsLong(metrics) + ".")
                    .reduce((first, second) -> first + " " + second);
        });
    }

    private void awaitSteadyDatabases() {
        TimedWait.until("waiting for the databases to stop growing", PATIENCE, () -> {
            long before = cluster.databaseBytes();
            TimedWait.sleep(Duration.ofMillis(300));
            return Optional.of(cluster.databaseBytes() - before)
                    .filter(grown -> grown > 2 * MIB)
                    .map(grown -> "One has grown by " + grown / MIB + " MiB in 300 ms.");
        });
    }
}
