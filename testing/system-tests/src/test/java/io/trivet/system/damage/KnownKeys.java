package io.trivet.system.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.Waits;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes and deletes keys through a healthy node, and knows the only right answer to each GET and list. */
public final class KnownKeys {

    /** Each of the three partitions has more keys than its leader caches. The cache would hide the damage. */
    private static final int KEYS = 1_800;

    private static final int HOT_KEYS = 8;
    private static final int PARALLEL_REQUESTS = 30;
    private static final String ABSENT = "(absent)";

    /** A failover may fail requests for a moment. A key that fails for longer is not being served. */
    private static final Duration FAILOVER = Duration.ofSeconds(15);

    private final DataDirNode gateway;
    private final Random random;
    private final Map<Integer, String> confirmed = new HashMap<>();

    /** Such a write may still be applied at any time, so its key is never written again. */
    private final Map<Integer, String> unconfirmed = new HashMap<>();

    private int writes;
    private int reads;
    private int failedReads;

    public KnownKeys(DataDirNode gateway, Random random) {
        this.gateway = gateway;
        this.random = random;
        batches().forEach(keys -> write(keys, key -> false));
    }

    /** The hot keys go to the log if this runs often enough. */
    public synchronized void writeSome() {
        IntStream keys = IntStream.concat(IntStream.range(0, HOT_KEYS), random.ints(1, HOT_KEYS, KEYS));
        write(keys.boxed().toList(), key -> key >= HOT_KEYS && random.nextInt(3) == 0);
    }

    private void write(List<Integer> keys, IntPredicate deletes) {
        Map<Integer, Future<Answer>> answers = new HashMap<>();
        for (int key : keys) {
            if (!unconfirmed.containsKey(key)) {
                String value = deletes.test(key) ? ABSENT : newValue(key);
                unconfirmed.put(key, value);
                Request request = value.equals(ABSENT)
                        ? new Request(HttpMethod.DELETE, path(key), Map.of(), "")
                        : new Request(HttpMethod.PUT, path(key), Map.of(), value);
                answers.put(key, gateway.send(request));
            }
        }
        answers.forEach((key, answer) -> {
            if (isAnswered(await(answer))) {
                confirmed.put(key, unconfirmed.remove(key));
                writes++;
            }
        });
    }

    /** Every tenth key has a value for the TOAST table. */
    private String newValue(int key) {
        return "value of k%d in write %d;".formatted(key, writes).repeat(key % 10 == 9 ? 400 : 10);
    }

    /** Fails at the first wrong answer. The lists come first, because a GET would repair a damaged key. */
    public void assertAllRight() {
        assertListsRight();
        assertGetsRight();
    }

    public void assertGetsRight() {
        batches().forEach(this::assertRight);
    }

    /** Starts a list, a snapshot and a count together, so that none of them can rely on the repairs of another. */
    public synchronized void assertListsRight() {
        Supplier<List<JsonObject>> list = start(HttpMethod.GET, "/v1/kv?values=true&limit=1000&prefix=k");
        Supplier<List<JsonObject>> snapshot = start(HttpMethod.GET, "/v1/kv?values=true&consistency=snapshot&prefix=k");
        Supplier<List<JsonObject>> count = start(HttpMethod.GET, "/v1/count?prefix=k");
        assertShows("the list", list.get());
        assertShows("the snapshot", snapshot.get());
        int found =
                count.get().stream().mapToInt(page -> page.getInteger("count")).sum();
        long least = keysWith("k").filter(key -> !mayHave(key, ABSENT)).count();
        long most = keysWith("k")
                .filter(key -> !mayHave(key, ABSENT) || unconfirmed.containsKey(key))
                .count();
        assertTrue(least <= found && found <= most, "The count is %d, not %d to %d.".formatted(found, least, most));
    }

    /** Deletes by prefix while the other requests run. Later checks expect that the keys are gone. */
    public synchronized void deleteDuring(String prefix, Runnable requests) {
        Supplier<List<JsonObject>> deletion = start(HttpMethod.DELETE, "/v1/kv?prefix=" + prefix);
        keysWith(prefix).forEach(key -> unconfirmed.put(key, ABSENT));
        requests.run();
        deletion.get();
        keysWith(prefix).forEach(key -> confirmed.put(key, unconfirmed.remove(key)));
    }

    private void assertShows(String name, List<JsonObject> pages) {
        Map<String, String> shown = pages.stream()
                .flatMap(page -> page.getJsonArray("keys").stream().map(JsonObject.class::cast))
                .collect(Collectors.toMap(
                        item -> item.getString("key"),
                        item -> item.getJsonObject("value").getString("text")));
        keysWith("k").forEach(key -> {
            String value = Objects.requireNonNullElse(shown.remove("k" + key), ABSENT);
            assertTrue(
                    mayHave(key, value),
                    () -> "k%d must be '%.40s', but %s has '%.40s'".formatted(key, confirmed.get(key), name, value));
        });
        assertTrue(shown.isEmpty(), () -> name + " has keys that nobody has written: " + shown.keySet());
    }

    /** Sends the request for the first page at once. The result waits for all pages. */
    private Supplier<List<JsonObject>> start(HttpMethod method, String path) {
        Future<Answer> first = gateway.send(new Request(method, path, Map.of(), ""));
        return () -> {
            List<JsonObject> pages = new ArrayList<>();
            JsonObject page = pageOf(new Request(method, path, Map.of(), ""), first);
            for (pages.add(page); page.containsKey("next"); pages.add(page)) {
                Request next = new Request(method, path + "&after=" + page.getString("next"), Map.of(), "");
                page = pageOf(next, gateway.send(next));
            }
            return pages;
        };
    }

    private JsonObject pageOf(Request request, Future<Answer> sent) {
        Answer answer = orRepeated(request, await(sent));
        assertEquals(200, answer.status(), () -> request.path() + ": " + answer);
        return new JsonObject(answer.content());
    }

    private Answer orRepeated(Request request, Answer first) {
        reads++;
        failedReads += isAnswered(first) ? 0 : 1;
        return isAnswered(first)
                ? first
                : TimedWait.poll(
                        FAILOVER, Duration.ofMillis(200), () -> await(gateway.send(request)), KnownKeys::isAnswered);
    }

    private static IntStream keysWith(String prefix) {
        return IntStream.range(0, KEYS).filter(key -> ("k" + key).startsWith(prefix));
    }

    private synchronized void assertRight(List<Integer> keys) {
        read(keys, "").forEach((key, first) -> {
            Answer answer = orRepeated(Request.get(path(key)), first);
            assertTrue(
                    isRight(key, answer),
                    () -> "k%d must be '%.40s', but is %.400s".formatted(key, confirmed.get(key), answer));
        });
    }

    /** Returns the worker's own answers that are wrong or have failed. It skips the hot keys, which may lag behind. */
    public List<Answer> badRowsOf(String worker) {
        return batches().flatMap(keys -> badRowsOf(worker, keys).stream()).toList();
    }

    private synchronized List<Answer> badRowsOf(String worker, List<Integer> keys) {
        Map<Integer, Answer> answers = read(keys, "?consistency=local&worker=" + worker);
        return keys.stream()
                .filter(key -> key >= HOT_KEYS && !isRight(key, answers.get(key)))
                .map(answers::get)
                .toList();
    }

    private Map<Integer, Answer> read(List<Integer> keys, String query) {
        Map<Integer, Future<Answer>> sent = new HashMap<>();
        keys.forEach(key -> sent.put(key, gateway.send(Request.get(path(key) + query))));
        return keys.stream().collect(Collectors.toMap(key -> key, key -> await(sent.get(key))));
    }

    private boolean isRight(int key, Answer answer) {
        return isAnswered(answer) && mayHave(key, answer.status() == 404 ? ABSENT : answer.content());
    }

    private boolean mayHave(int key, String value) {
        return value.equals(confirmed.getOrDefault(key, ABSENT)) || value.equals(unconfirmed.get(key));
    }

    /** Waits until no failover compares the keys, which would repair them before any GET. */
    public void awaitSettled(DataDirNode node) {
        String unsettled = "select from unsettled union all select from written_keys where 0 <= any (partitions)";
        Waits.within(DataDirNode.TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> node.sql("trivet", unsettled).size() == 0);
    }

    public int countPurged() {
        return KEYS
                - gateway.sql("trivet", "select from entries where key like 'k%'")
                        .size();
    }

    public synchronized void assertNoRequestFailed() {
        assertTrue(unconfirmed.isEmpty() && failedReads == 0, summary());
    }

    public synchronized String summary() {
        return "%d confirmed writes and %d right reads. Excused: %d writes with an unknown outcome, %d repeated reads"
                .formatted(writes, reads, unconfirmed.size(), failedReads);
    }

    private static Stream<List<Integer>> batches() {
        return IntStream.iterate(0, first -> first < KEYS, first -> first + PARALLEL_REQUESTS)
                .mapToObj(first -> IntStream.range(first, first + PARALLEL_REQUESTS)
                        .boxed()
                        .toList());
    }

    private static boolean isAnswered(Answer answer) {
        return answer.status() / 100 == 2 || answer.status() == 404;
    }

    private static Answer await(Future<Answer> answer) {
        return Waits.await("an answer", DataDirNode.TIMEOUT, answer);
    }

    private static String path(int key) {
        return "/v1/kv/k" + key;
    }
}
