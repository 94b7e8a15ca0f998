package io.trivet.system.answers;

import static io.trivet.system.answers.AnswerClient.now;
import static io.trivet.system.answers.AnswerClient.oneIn;
import static io.trivet.system.answers.AnswerClient.pick;
import static io.trivet.system.answers.AnswerFields.objects;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.OperationId;
import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.answer.Selection;
import io.trivet.simulation.answer.ShownPage;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Changes keys, and records their states. Each key needs a single writing thread. It repeats a write until the outcome
 * is known, and then reads the key, because only a read returns all fields.
 */
record KeyWriter(AnswerClient client, KeyStates states) {
    private static final List<String> TYPES = List.of("text/plain", "application/json", "application/octet-stream");

    /** The largest value is too large for an event. */
    private static final List<Integer> SIZES =
            List.of(0, 1, 1, 8, 8, 8, 20, 20, 20, 20, 100, 100, 100, 100, 100, 2_500);

    static JsonObject put(String key, String text) {
        return JsonObject.of("op", "put", "key", key, "type", pick(TYPES), "value", Map.of("text", text));
    }

    static JsonObject put(String key) {
        return put(key, pick(List.of("a", "b", "\"", "é", "€")).repeat(pick(SIZES)));
    }

    static JsonObject delete(String key) {
        return JsonObject.of("op", "delete", "key", key);
    }

    JsonObject putOrDelete(String key) {
        return states.isLasting(key) && !oneIn(4) ? delete(key) : put(key);
    }

    /** Only a touch lets a key expire soon. If the key is then absent, the touch must have been applied. */
    JsonObject anyChange(String key) {
        String ttl = pick(List.of(KeyStates.SHORT_TTL, "1d"));
        return states.isLasting(key) && oneIn(3)
                ? JsonObject.of("op", "touch", "key", key, "ttl", ttl)
                : putOrDelete(key);
    }

    /** The operations of a batch on one key run in order, so one request both writes and reads. */
    void write(List<JsonObject> operations) {
        long sent = now();
        Stream<JsonObject> writes = operations.stream().map(each -> each.copy().put("idempotency_key", newId()));
        states.add(operations, read(writes, operations), sent, now(), Optional.empty());
    }

    void write(JsonObject operation) {
        write(List.of(operation));
    }

    void commit(List<JsonObject> operations) {
        String id = newId();
        long sent = now();
        Answer answer =
                client.sendUntil(post("/v1/txn", Map.of("Idempotency-Key", id), operations.stream()), any -> true);
        long answered = now();
        assertTrue(answer.status() == 200 || isRefusedId(answer.content()), answer::toString);
        List<JsonObject> found = read(Stream.of(), operations);
        states.add(operations, found, sent, answer.status() == 200 ? answered : now(), Optional.of(id));
    }

    /** After a long fault or a clock jump, only the read tells whether the write was applied. */
    private static boolean isRefusedId(String problem) {
        return problem.contains("urn:trivet:problem:idempotency-key-");
    }

    /** Returns the result of a get for the key of each operation. */
    private List<JsonObject> read(Stream<JsonObject> writesBefore, List<JsonObject> operations) {
        Stream<JsonObject> gets =
                operations.stream().map(each -> JsonObject.of("op", "get", "key", each.getValue("key")));
        Answer answer = client.sendUntil(
                post("/v1/batch", Map.of(), Stream.concat(writesBefore, gets)),
                each -> results(each).stream().allMatch(result -> result.getInteger("status") <= 500));
        List<JsonObject> results = results(answer);
        for (JsonObject result : results) {
            int status = result.getInteger("status");
            assertTrue(status < 300 || status == 404 || isRefusedId(result.encode()), result::encode);
        }
        return results.subList(results.size() - operations.size(), results.size());
    }

    private static List<JsonObject> results(Answer batch) {
        return objects(AnswerFields.body(batch, "results").getJsonArray("results"))
                .toList();
    }

    private static Request post(String path, Map<String, String> headers, Stream<JsonObject> operations) {
        JsonObject body = JsonObject.of("operations", new JsonArray(operations.toList()));
        return new Request(HttpMethod.POST, path, headers, body.encode());
    }

    private static String newId() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return OperationId.of(System.currentTimeMillis(), random.nextLong(), random.nextLong())
                .toString();
    }

    /** Each call needs a new folder, because a deletion has no idempotency key and a lost attempt may run later. */
    void fillAndDelete(String folder) {
        write(Stream.of("a", "b", "c", "d").map(name -> put(folder + name)).toList());
        for (String names : List.of("cd", "ab")) {
            List<JsonObject> deletions = Stream.of(names.split(""))
                    .map(name -> delete(folder + name))
                    .toList();
            deleteFrom(folder, deletions);
        }
    }

    private void deleteFrom(String folder, List<JsonObject> deletions) {
        String start = deletions.getFirst().getString("key");
        long present = deletions.stream()
                .filter(each -> states.isLasting(each.getString("key")))
                .count();
        Request delete = new Request(HttpMethod.DELETE, "/v1/kv?prefix=" + folder + "&start=" + start, Map.of(), "");
        long sent = now();
        Answer first = client.send(delete);
        if (AnswerClient.NO_ANSWER.contains(first.status()) || first.content().contains("\"next\"")) {
            // The number is unknown, because a failed attempt does not say how many keys it has deleted.
            client.sendUntil(
                    delete,
                    answer -> !AnswerFields.body(answer, "deleted", "next").containsKey("next"));
        } else {
            assertEquals(present, AnswerFields.body(first, "deleted").getLong("deleted"), delete.path());
        }
        AnswerCheck.Request request = new AnswerCheck.Request("deletion", sent, now(), delete.path());
        states.add(deletions, read(Stream.of(), deletions), sent, request.until(), Optional.empty());
        client.record(check ->
                check.addPage(request, ShownPage.whole(Selection.of(folder).from(start), Set.of(), List.of())));
    }

    /** Acquires the lock if it is free, and otherwise releases it. */
    void toggleLock(String prefix, String name) {
        String path = "/v1/locks/" + name + "?prefix=" + prefix;
        long sent = now();
        Optional<String> lease = states.leaseOf(prefix + name);
        Request request = lease.isPresent()
                ? new Request(HttpMethod.DELETE, path + "&lease_id=" + lease.get(), Map.of(), "")
                : new Request(
                        HttpMethod.POST,
                        path + "&lease=1d&owner=" + sent,
                        Map.of("Idempotency-Key", UUID.randomUUID().toString()),
                        "");
        Answer answer = client.sendUntil(request, any -> true);
        assertTrue((lease.isPresent() ? Set.of(204, 404) : Set.of(200)).contains(answer.status()), answer::toString);
        states.addLock(
                prefix + name,
                lease.isPresent() ? Optional.empty() : Optional.of(new JsonObject(answer.content())),
                sent);
    }
}
