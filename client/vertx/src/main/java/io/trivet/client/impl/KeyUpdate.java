package io.trivet.client.impl;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.KeyValue;
import io.trivet.api.WriteOptions;
import io.trivet.api.impl.TransactionLimit;
import io.trivet.client.Transaction;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.OptionsCheck;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads, changes and writes keys. The blocking client repeats {@link #write} itself, outside its event loop. */
public record KeyUpdate<T>(
        Set<String> keys,
        Function<KeyValue, T> decoder,
        BiFunction<String, T, byte[]> encoder,
        Consumer<Map<String, T>> change,
        long startNanos) {
    private static final long MAX_PAUSE_MILLIS = 250;

    /** Turns the function for one key into a change of a map. */
    public static <T> Consumer<Map<String, T>> ofOne(String key, Function<Optional<T>, T> change) {
        return values -> values.compute(key, (same, value) -> change.apply(Optional.ofNullable(value)));
    }

    /** Takes a promise, because a long chain of composed retries would overflow the stack. */
    void run(ClusterClient client, Promise<Map<String, T>> result) {
        client.getAll(keys)
                .compose(read -> write(client, read))
                .onComplete(
                        values -> values.ifPresentOrElse(result::complete, () -> run(client, result)), result::fail);
    }

    /** Calls the function at once, and writes its changes. The result is empty if the update must be repeated. */
    public Future<Optional<Map<String, T>>> write(ClusterClient client, Map<String, KeyValue> read) {
        if (keys.isEmpty()) {
            return Future.succeededFuture(Optional.of(Map.of()));
        }
        Transaction transaction = client.transaction();
        Map<String, T> values = new HashMap<>();
        Map<String, byte[]> before = new HashMap<>();
        keys.stream().filter(key -> !read.containsKey(key)).forEach(transaction::ifAbsent);
        read.forEach((key, entry) -> {
            transaction.ifMatch(key, entry.etag());
            values.put(key, decoder.apply(entry));
            // The stored bytes may have another layout, or fields that the type lacks.
            before.put(key, encoder.apply(key, values.get(key)));
            requireExact(entry, before.get(key));
        });
        change.accept(values);
        OptionsCheck.require(keys.containsAll(values.keySet()), "keys", "lacks a key that the function has added");
        read.keySet().stream().filter(key -> !values.containsKey(key)).forEach(transaction::delete);
        List<String> written = new ArrayList<>();
        values.forEach((key, value) -> {
            byte[] json = encoder.apply(key, value);
            if (!Arrays.equals(json, before.get(key))) {
                transaction.put(key, Buffer.buffer(json), optionsToReplace(read.get(key)));
                written.add(key);
            }
        });
        // A put would clear the expiry of a concurrent touch, which changes only the version. The version cannot
        // replace the ETag, because versions start again after a deletion.
        written.stream()
                .filter(read::containsKey)
                .limit(TransactionLimit.MAX_KEYS - keys.size())
                .forEach(key -> transaction.ifVersion(key, read.get(key).version()));
        return transaction.commit().map(Optional.of(values)).recover(failure -> {
            long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            long timeoutMillis = client.dispatcher.options().getTimeout().toMillis();
            if (failure instanceof ConditionFailedException && elapsedMillis < timeoutMillis) {
                return pause(client.dispatcher, elapsedMillis).map(Optional.empty());
            }
            return Future.failedFuture(failure);
        });
    }

    /** Codecs read 1.9 as the whole number 1. The application owns its codec, so this method checks the result. */
    private static void requireExact(KeyValue entry, byte[] converted) {
        String subject = "The value of '" + entry.key() + "'";
        try {
            if (losesFraction(Json.decodeValue(entry.text()), Json.decodeValue(Buffer.buffer(converted)))) {
                throw new IllegalArgumentException(subject + " has a fraction where your type has a whole number."
                        + " Nothing was changed. Use a type such as Double.");
            }
        } catch (DecodeException failure) {
            throw new IllegalArgumentException(subject + " is not JSON. Nothing was changed.", failure);
        }
    }

    private static boolean losesFraction(Object stored, Object converted) {
        if (stored instanceof JsonObject from && converted instanceof JsonObject to) {
            return from.fieldNames().stream().anyMatch(name -> losesFraction(from.getValue(name), to.getValue(name)));
        }
        if (stored instanceof JsonArray from && converted instanceof JsonArray to) {
            List<Object> others = to.stream().filter(Objects::nonNull).toList();
            // A set may have changed the order.
            return !others.isEmpty()
                    && from.stream().anyMatch(item -> others.stream().allMatch(other -> losesFraction(item, other)));
        }
        boolean hasFraction = stored instanceof Number number && number.doubleValue() % 1 != 0;
        return hasFraction && (converted instanceof Integer || converted instanceof Long);
    }

    /** A put clears the expiry. A TTL from the client's clock would move the expiry further with each update. */
    private static WriteOptions optionsToReplace(KeyValue old) {
        if (old != null && old.expiresAt().isPresent()) {
            throw new IllegalArgumentException("An update cannot keep the expiry of '" + old.key()
                    + "'. Nothing was changed. Use a put with 'ifMatch' and 'ttl'.");
        }
        return new WriteOptions().setContentType(old == null ? "application/json" : old.contentType());
    }

    /** Spreads competing updates over time. Closing the client ends the pause, because its timers may stop. */
    private static Future<Void> pause(CallDispatcher dispatcher, long elapsedMillis) {
        long millis = 1 + ThreadLocalRandom.current().nextLong(Math.min(elapsedMillis + 1, MAX_PAUSE_MILLIS));
        Promise<Void> over = Promise.promise();
        Runnable removeListener = dispatcher.onClose(over::tryComplete);
        dispatcher.context().setTimer(millis, fired -> over.tryComplete());
        return over.future().onComplete(done -> removeListener.run());
    }
}
