package io.trivet.system.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.answer.ShownEntry;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the fields of answers. It drops none, so that the checker notices an unknown field. */
final class AnswerFields {
    static final Set<String> METADATA =
            Set.of("version", "etag", "size", "type", "modified_at", "expires_at", "fencing_number");
    static final Set<String> WITH_VALUE = with(METADATA, "value");

    private AnswerFields() {}

    static Set<String> with(Set<String> fields, String... more) {
        return Stream.concat(fields.stream(), Stream.of(more)).collect(Collectors.toUnmodifiableSet());
    }

    /** Requires the status 200, and no other fields than these. */
    static JsonObject body(Answer answer, String... fields) {
        assertEquals(200, answer.status(), answer::content);
        JsonObject json = new JsonObject(answer.content());
        assertTrue(Set.of(fields).containsAll(json.fieldNames()), "an unknown field");
        return json;
    }

    static Stream<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast);
    }

    static Stream<String> names(JsonArray array) {
        return array.stream().map(String.class::cast);
    }

    static ShownEntry entry(JsonObject json) {
        return entry((String) json.remove("key"), json);
    }

    /** All numbers become longs, because JSON does not tell them from integers. */
    static ShownEntry entry(String key, JsonObject json) {
        Map<String, Object> fields = new HashMap<>(json.getMap());
        fields.replaceAll((name, value) -> value instanceof Integer number ? Long.valueOf(number) : value);
        return new ShownEntry(ShownEntry.Type.KEY, key, fields);
    }

    /** Returns the fields that a backup and the Java client share with a list. */
    static JsonObject of(long version, String type, byte[] value, Optional<Instant> expiry) {
        Map<String, String> text = Map.of("text", new String(value, StandardCharsets.UTF_8));
        JsonObject json = JsonObject.of("version", version, "type", type, "value", text);
        expiry.ifPresent(time -> json.put("expires_at", time.toString()));
        return json;
    }

    static List<ShownEntry> entries(JsonArray array) {
        return objects(array).map(AnswerFields::entry).toList();
    }
}
