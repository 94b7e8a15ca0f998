package io.trivet.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.api.ClusterStatus;
import io.trivet.fixture.Waits;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Reads the state of the cluster from the HTTP API of its nodes. */
public final class ClusterInspector {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(90);

    private final ClientEventLoop loop;
    private final TestHttpClient http;
    private final ClusterUnderTest cluster;

    public ClusterInspector(ClientEventLoop loop, TestHttpClient http, ClusterUnderTest cluster) {
        this.loop = loop;
        this.http = http;
        this.cluster = cluster;
    }

    /** Queries all nodes, and fails if none responds. */
    private List<Answered> query(String path) {
        List<Answered> answers = Waits.await(
                        path,
                        TIMEOUT,
                        loop.submit(() -> Future.all(cluster.nodes().stream()
                                .map(node -> query(node, path))
                                .toList())))
                .<Optional<Answered>>list()
                .stream()
                .flatMap(Optional::stream)
                .toList();
        if (answers.isEmpty()) {
            throw new AssertionError(path + ": no node responded");
        }
        return answers;
    }

    private record Answered(NodeUnderTest from, String body) {
        JsonObject json() {
            return new JsonObject(body);
        }
    }

    private Future<Optional<Answered>> query(NodeUnderTest node, String path) {
        return http.send(node, TestHttpClient.Request.get(path))
                .map(answer -> answer.status() == 200
                        ? Optional.of(new Answered(node, answer.content()))
                        : Optional.<Answered>empty())
                .otherwise(Optional.empty());
    }

    public JsonObject get(String path) {
        return query(path).get(0).json();
    }

    /** Returns the bodies, and fails unless all nodes respond. */
    public List<String> getFromEveryNode(String path) {
        List<Answered> answers = query(path);
        assertEquals(cluster.nodes(), answers.stream().map(Answered::from).toList(), "the nodes that serve " + path);
        return answers.stream().map(Answered::body).toList();
    }

    public List<ClusterStatus> statuses() {
        return query("/v1/cluster").stream()
                .map(answered -> ClusterStatus.of(answered.json().getMap()))
                .toList();
    }

    /** Returns the status from the node with the newest cluster map. */
    public ClusterStatus status() {
        return statuses().stream()
                .max(Comparator.comparingLong(ClusterStatus::mapVersion))
                .orElseThrow();
    }

    /** Describes the remaining work, or is empty if every partition is in place and fully replicated. */
    public static Optional<String> remainingWork(ClusterStatus status) {
        return status.partitions().areSettled()
                ? Optional.empty()
                : Optional.of(status.answeredBy() + " reports: " + status.partitions());
    }

    /** Waits until every responding node reports that all partitions are in place. */
    public void awaitSettled() {
        awaitSettled(SETTLE_TIMEOUT);
    }

    public void awaitSettled(Duration limit) {
        TimedWait.until(
                "waiting for the cluster to settle",
                limit,
                () -> statuses().stream()
                        .flatMap(status -> remainingWork(status).stream())
                        .findFirst());
    }

    /** Returns the reason why the cluster has not settled, if there is one. */
    Optional<String> unsettled() {
        try {
            return remainingWork(status());
        } catch (AssertionError noResponse) {
            return Optional.of(String.valueOf(noResponse.getMessage()));
        }
    }

    public boolean settlesWithin(Duration limit) {
        return TimedWait.poll(limit, POLL_INTERVAL, this::unsettled, Optional::isEmpty)
                .isEmpty();
    }

    public JsonArray partitions() {
        return get("/v1/partitions?limit=1000").getJsonArray("partitions");
    }

    public static String describeMoves(JsonArray before, JsonArray after) {
        List<Integer> newReplicas = IntStream.range(0, before.size())
                .mapToObj(i -> {
                    Set<Object> joined = new HashSet<>(voters(after, i));
                    joined.removeAll(voters(before, i));
                    return joined.size();
                })
                .filter(joined -> joined > 0)
                .toList();
        return "%d of %d partitions got new voters, %d new replicas in total"
                .formatted(
                        newReplicas.size(),
                        before.size(),
                        newReplicas.stream().mapToInt(Integer::intValue).sum());
    }

    private static List<?> voters(JsonArray partitions, int i) {
        return partitions.getJsonObject(i).getJsonArray("voters").getList();
    }
}
