package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.client.TrivetClient;
import io.trivet.system.chaos.ChaosFaultGenerator;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.trivet.system.sites.SiteUnderTest;
import io.trivet.system.support.RepeatedCalls;
import io.trivet.system.support.TimedWait;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes one new key after another, undoes its deletion, and compares its history with the confirmed writes. */
public final class HistoryLoad {
    public static final String PREFIX = "history/";

    private static final int CLIENTS = 2;
    private static final int CALM_KEYS = 20;
    private static final Duration AGE = Duration.ofMinutes(1);
    private static final Duration SAFE_AGE = AGE.minusSeconds(ChaosFaultGenerator.MAX_JUMP_SECONDS);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** The time in which all leaders learn that a disk has room again. */
    private static final Duration DISK_REPORT_DELAY = Duration.ofSeconds(10);

    private static final Set<Integer> STATUSES_OF_FAULTS = Set.of(0, 503, 504, 507);

    private final SiteUnderTest site;
    private final TrivetClient client;
    private final ClientEventLoop loop;
    private final TestHttpClient http;
    private final List<String> checkedKeys = new CopyOnWriteArrayList<>();
    private final AtomicLong startedKeys = new AtomicLong();
    private final List<RepeatedCalls> clients;
    private volatile Instant exhaustedUntil = Instant.MIN;

    HistoryLoad(SiteUnderTest site, ClientEventLoop loop) {
        this.site = site;
        this.client = site.client();
        this.loop = loop;
        http = new TestHttpClient(loop.vertx(), CLIENTS, TestHttpClient.RESPONSE_TIMEOUT_MILLIS, site.access());
        String rule = "/v1/history-rules?prefix=%s&for=%ds".formatted(PREFIX, AGE.toSeconds());
        untilFinished(() -> call(new Request(HttpMethod.PUT, rule, Map.of(), ""), Instant.now()));
        clients = Stream.generate(() -> new RepeatedCalls("history", PAUSE, () -> attempt(this::checkOneKey)))
                .limit(CLIENTS)
                .toList();
    }

    /** The pauses let faults fall between the versions of a key. */
    private void checkOneKey() {
        startedKeys.incrementAndGet();
        Instant start = Instant.now();
        String key = PREFIX + UUID.randomUUID();
        client.put(key, "1").await();
        TimedWait.sleep(PAUSE);
        client.increment(key, 1).await();
        client.transaction().put(key, "3").put(PREFIX + "busy", key).commit().await();
        TimedWait.sleep(PAUSE);
        client.delete(key).await();
        TimedWait.sleep(PAUSE);
        undo("key=" + key, start);
        JsonObject history = call(Request.get("/v1/history/" + key), start);
        List<String> versions =
                objects(history, "versions").map(HistoryLoad::describe).toList();
        assertEquals(List.of("undo 3", "delete", "put 3", "increment 2", "put 1"), versions, history::encode);
        client.delete(key).await();
        checkedKeys.add(key);
    }

    private static String describe(JsonObject version) {
        JsonObject value = version.getJsonObject("value");
        return version.getString("change") + (value == null ? "" : " " + value.getString("text"));
    }

    /** An undo to a time needs correct clocks, so this runs after the faults. */
    private void undoDeletionOfFolder() {
        Instant start = Instant.now();
        String folder = PREFIX + UUID.randomUUID() + "/";
        IntStream.range(0, CALM_KEYS)
                .forEach(i -> client.put(folder + i, "value " + i).await());
        Map<String, String> before = site.values(folder);
        Instant between = Instant.now().plus(PAUSE);
        TimedWait.sleep(PAUSE.multipliedBy(2));
        client.deletePrefix(folder).await();
        client.put(folder + "new", "mistake").await();
        undo("prefix=" + folder + "&to=" + between, start);
        assertEquals(before, site.values(folder));
    }

    private void undo(String query, Instant start) {
        List<JsonObject> reverts = objects(call(Request.get("/v1/undo?" + query), start), "steps")
                .map(step -> JsonObject.of("op", "revert", "key", step.getString("key"))
                        .put("from", step.getLong("from"))
                        .put("to", step.getLong("to")))
                .toList();
        String body = JsonObject.of("operations", new JsonArray(reverts)).encode();
        call(new Request(HttpMethod.POST, "/v1/txn", Map.of(), body), start);
    }

    private static Stream<JsonObject> objects(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(JsonObject.class::cast);
    }

    /** Cancels the attempt if a fault fails the request, or if the versions since the start may rightly be gone. */
    private JsonObject call(Request request, Instant start) {
        List<NodeUnderTest> nodes = site.cluster().nodes();
        NodeUnderTest node = nodes.get(ThreadLocalRandom.current().nextInt(nodes.size()));
        Answer answer = loop.submit(() -> http.send(node, request))
                .otherwise(cause -> new Answer(0, Optional.empty(), Optional.empty(), cause.toString()))
                .await();
        boolean failed =
                STATUSES_OF_FAULTS.contains(answer.status()) || answer.content().contains("idempotency-key-too-old");
        if (failed || start.isBefore(exhaustedUntil) || Instant.now().isAfter(start.plus(SAFE_AGE))) {
            throw new CancellationException(request + ": " + answer);
        }
        assertEquals(200, answer.status(), () -> request + ": " + answer);
        return new JsonObject(answer.content());
    }

    /** Returns the reason if a fault has kept the steps from finishing. */
    private static Optional<String> attempt(Runnable steps) {
        try {
            steps.run();
            return Optional.empty();
        } catch (CancellationException | NotDoneException | OutcomeUnknownException duringAFault) {
            return Optional.of(duringAFault.toString());
        }
    }

    private static void untilFinished(Runnable steps) {
        TimedWait.until("using a history without faults", TIMEOUT, () -> attempt(steps));
    }

    /** If a quorum needs the exhausted worker, a delete keeps no earlier version. */
    void duringExhaustedDisk(Runnable fault) {
        exhaustedUntil = Instant.MAX;
        try {
            fault.run();
        } finally {
            exhaustedUntil = Instant.now().plus(DISK_REPORT_DELAY);
        }
    }

    /** Returns a summary. */
    String stopAndVerify() {
        clients.forEach(RepeatedCalls::close);
        clients.forEach(calls -> calls.stop(TIMEOUT));
        assertFalse(checkedKeys.isEmpty(), "No history was checked during the faults.");
        untilFinished(this::undoDeletionOfFolder);
        return "%,d exact histories with an undo, of %,d attempts".formatted(checkedKeys.size(), startedKeys.get());
    }

    List<String> deletedKeys() {
        return List.copyOf(checkedKeys);
    }
}
