package io.trivet.system.answers;

import static io.trivet.system.answers.AnswerClient.now;

import io.trivet.simulation.answer.TrueState;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** Derives the state that a write has left, with all that any answer may show of it, and tells the checker. */
final class KeyStates {
    static final String SHORT_TTL = "1s";
    private static final long SHORT_TTL_MILLIS = 1_000;
    private static final long FIRST_CONSUL_INDEX = (1L << 52) + (1L << 41);

    /** A leader no longer knows the cause of a tombstone that was written again, and then reports a deletion. */
    private static final Set<String> EXPIRY_EVENTS = Set.of("expire", "delete");

    private static final TrueState NEVER_WRITTEN = TrueState.of(0, 0, Map.of(), 0);

    private final Map<String, TrueState> newest = new ConcurrentHashMap<>();
    /** Gets the number of the value that follows the last tombstone of each key. */
    private final Map<String, AtomicLong> nextNumbers = new ConcurrentHashMap<>();

    private final AnswerClient client;
    private final String withHistories;
    private final long clockError;

    KeyStates(AnswerClient client, String withHistories, Duration clockError) {
        this.client = client;
        this.withHistories = withHistories;
        this.clockError = clockError.toMillis();
    }

    /** Whether the key exists, and does not expire during the test. */
    boolean isLasting(String key) {
        return last(key).isPresent() && last(key).expiry().isEmpty();
    }

    private TrueState last(String key) {
        return newest.getOrDefault(key, NEVER_WRITTEN);
    }

    /** @param found the result of a get after each operation */
    void add(List<JsonObject> operations, List<JsonObject> found, long sent, long confirmed, Optional<String> id) {
        for (int i = 0; i < operations.size(); i++) {
            String key = operations.get(i).getString("key");
            if (!newest.containsKey(key)) {
                // A dropped attempt can leave a tombstone of a new key, which a watch reports like any unchanged key.
                add(key, TrueState.of(0, 0, tombstone(key, Set.of("delete"), 0, sent), sent), sent);
            }
            boolean expires = SHORT_TTL.equals(operations.get(i).getString("ttl"));
            fieldsAfter(operations.get(i), found.get(i), sent).ifPresent(fields -> {
                long number =
                        (long) fields.getOrDefault("fencing_number", last(key).number() + 1);
                long version = (long) fields.getOrDefault("version", 0L);
                if (version > 0 && nextNumbers.containsKey(key)) {
                    nextNumbers.remove(key).set(number);
                }
                Optional<TrueState.Expiry> expiry = Optional.of(new TrueState.Expiry(
                                sent + SHORT_TTL_MILLIS - clockError,
                                confirmed + SHORT_TTL_MILLIS + clockError,
                                tombstone(key, EXPIRY_EVENTS, number + 1, sent)))
                        .filter(any -> expires);
                boolean hasHistory = key.startsWith(withHistories);
                add(key, new TrueState(number, version, fields, sent, hasHistory, expiry, id), confirmed);
            });
        }
    }

    private void add(String key, TrueState state, long confirmed) {
        newest.put(key, state);
        client.record(check -> {
            check.addState(key, state);
            check.confirm(key, state.number(), confirmed);
        });
    }

    /** Returns empty if the operation was not applied. */
    private Optional<Map<String, Object>> fieldsAfter(JsonObject operation, JsonObject found, long sent) {
        long end = now();
        String key = operation.getString("key");
        TrueState last = last(key);
        if (found.getInteger("status") == 200) {
            Map<String, Object> fields = AnswerFields.entry(key, found).fields();
            return fields.get("fencing_number").equals(last.number())
                    ? Optional.empty()
                    : Optional.of(withConsulFields(key, withWritten(operation, fields)));
        } else if (operation.getString("op").equals("touch")) {
            // The key has expired before the read, so its times are known only roughly.
            Map<String, Object> fields = new HashMap<>(last.fields());
            fields.putAll(Map.of("version", last.version() + 1, "fencing_number", last.number() + 1));
            fields.put("modified_at", between(sent, end));
            fields.put("expires_at", between(sent + SHORT_TTL_MILLIS, end + SHORT_TTL_MILLIS));
            return Optional.of(withConsulFields(key, fields));
        }
        return Optional.of(tombstone(key, Set.of("delete"), last.number() + 1, sent))
                .filter(any -> operation.getString("op").equals("delete") && last.isPresent());
    }

    /** A get shares code with lists and events, so the writer's own knowledge comes first. */
    private static Map<String, Object> withWritten(JsonObject operation, Map<String, Object> fields) {
        if (operation.containsKey("value")) {
            fields.put("value", operation.getJsonObject("value").getMap());
            fields.put("type", operation.getString("type"));
            fields.put("size", (long) valueOf(fields).length);
        }
        return fields;
    }

    private static byte[] valueOf(Map<String, Object> fields) {
        return new JsonObject(fields).getJsonObject("value").getString("text").getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, Object> withConsulFields(String key, Map<String, Object> fields) {
        long index = FIRST_CONSUL_INDEX + 4 * (long) fields.get("fencing_number");
        byte[] value = valueOf(fields);
        fields.putAll(Map.of("Key", key, "Flags", 0L, "LockIndex", 0L, "CreateIndex", index, "ModifyIndex", index));
        fields.put("Value", value.length == 0 ? null : Base64.getEncoder().encodeToString(value));
        return fields;
    }

    /**
     * Only an event shows a tombstone, so its name and data are one field that no list asks for. Its time and number
     * may grow, because a leader may write a purged tombstone again to supersede an old row.
     */
    private Map<String, Object> tombstone(String key, Set<String> events, long number, long sent) {
        AtomicLong next = nextNumbers.computeIfAbsent(key, first -> new AtomicLong(Long.MAX_VALUE));
        Predicate<Object> fits = data -> data instanceof JsonObject json
                && Set.of("event", "modified_at", "fencing_number").containsAll(json.fieldNames())
                && events.contains(json.getString("event"))
                && json.getLong("fencing_number", 0L) >= number
                && json.getLong("fencing_number", 0L) < next.get()
                && between(sent, now()).test(json.getValue("modified_at"));
        return Map.of("gone", fits);
    }

    private Predicate<Object> between(long from, long until) {
        return shown -> shown instanceof String text
                && Instant.parse(text).toEpochMilli() >= from - clockError
                && Instant.parse(text).toEpochMilli() <= until + clockError;
    }

    Optional<String> leaseOf(String lock) {
        return Optional.ofNullable((String) last(lock).fields().get("lease_id"));
    }

    /** @param grant the response to an acquisition for one day, or empty after a release */
    void addLock(String key, Optional<JsonObject> grant, long sent) {
        long day = Duration.ofDays(1).toMillis();
        Map<String, Object> fields = new HashMap<>();
        grant.ifPresent(json -> {
            fields.putAll(AnswerFields.entry(key, json).fields());
            fields.putAll(
                    Map.of("owner", "" + sent, "waiters", List.of(), "expires_at", between(sent + day, now() + day)));
        });
        add(key, TrueState.of(last(key).number() + 1, grant.isPresent() ? 1 : 0, fields, sent), now());
    }
}
