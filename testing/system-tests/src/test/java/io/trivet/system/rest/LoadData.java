package io.trivet.system.rest;

import io.trivet.core.data.OperationId;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes keys, values, and the operations of batches and transactions. */
final class LoadData {
    static final int KIB = 1 << 10;
    static final int MIB = 1 << 20;
    static final Random RANDOM = new Random();

    private static final AtomicLong LAST_KEY = new AtomicLong();
    private static final String NOISE = makeNoise();

    private LoadData() {}

    private static String makeNoise() {
        byte[] bytes = new byte[2 * MIB];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().encodeToString(bytes);
    }

    /** Returns text that PostgreSQL cannot compress. */
    static String noise(int size) {
        int start = RANDOM.nextInt(MIB);
        return NOISE.substring(start, start + size);
    }

    static String newKey(String prefix) {
        return prefix + LAST_KEY.incrementAndGet();
    }

    static String newKey(String prefix, int size) {
        String key = newKey(prefix);
        return key + noise(size - key.length());
    }

    static List<String> keys(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    static <T> T anyOf(List<T> choices) {
        return choices.get(RANDOM.nextInt(choices.size()));
    }

    /** Returns different keys in a random order. */
    static Stream<String> someOf(List<String> keys, int count) {
        return RANDOM.ints(0, keys.size()).distinct().limit(count).mapToObj(keys::get);
    }

    static String newId() {
        return newId(Duration.ZERO);
    }

    /** Returns the idempotency key of a client whose clock is ahead. */
    static String newId(Duration ahead) {
        return OperationId.of(Instant.now().plus(ahead).toEpochMilli(), RANDOM.nextLong(), RANDOM.nextLong())
                .uuid()
                .toString();
    }

    static JsonObject get(String key) {
        return JsonObject.of("op", "get", "key", key);
    }

    static JsonObject delete(String key) {
        return JsonObject.of("op", "delete", "key", key);
    }

    /** The idempotency key makes even the delete of an absent key leave a tombstone. */
    static JsonObject deleteOnce(String key) {
        return delete(key).put("idempotency_key", newId());
    }

    static JsonObject put(String key) {
        return put(key, 1);
    }

    static JsonObject put(String key, int size) {
        return JsonObject.of("op", "put", "key", key, "value", JsonObject.of("text", noise(size)));
    }

    static JsonObject restore(String key, int size) {
        return put(key, size).put("op", "restore").put("version", 7);
    }

    static JsonObject restore(String key, int size, Instant expiry) {
        return restore(key, size).put("expires_at", expiry.toString());
    }

    static Stream<JsonObject> putAndDelete(String key) {
        return Stream.of(put(key), delete(key));
    }
}
