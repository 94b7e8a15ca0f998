package io.trivet.blocking;

import io.trivet.api.KeyHistory;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.KeyVersions;
import io.trivet.api.ListOptions;
import io.trivet.api.ReadOptions;
import io.trivet.api.TransactionResult;
import io.trivet.api.UndoPlan;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.Transaction;
import io.trivet.client.impl.KeyUpdate;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts the calls for keys. {@link Trivet} waits for them, and {@link AsyncTrivet} turns them into futures. */
record KeyCalls(BlockingRuntime runtime, JsonCodec json) {
    PendingCall<Optional<KeyValue>> get(String key, ReadOptions options) {
        return runtime.start("get", key, client -> client.get(key, options));
    }

    PendingCall<Optional<KeyVersions>> versions(String key, ReadOptions options) {
        return runtime.start("versions", key, client -> client.versions(key, options));
    }

    PendingCall<Map<String, KeyValue>> getAll(Collection<String> keys) {
        return runtime.start("get-all", String.join("', '", keys), client -> client.getAll(keys));
    }

    PendingCall<WriteResult> put(String key, String value, WriteOptions options) {
        return runtime.start("put", key, client -> client.put(key, value, options));
    }

    PendingCall<WriteResult> put(String key, byte[] value, WriteOptions options) {
        Objects.requireNonNull(value, "value");
        return runtime.start("put", key, client -> client.put(key, Buffer.buffer(value), options));
    }

    PendingCall<WriteResult> putJson(String key, @Nullable Object value, WriteOptions options) {
        return put(key, encode(key, value), forJson(options));
    }

    static WriteOptions forJson(WriteOptions options) {
        return new WriteOptions(options)
                .setContentType(Objects.requireNonNullElse(options.getContentType(), "application/json"));
    }

    byte[] encode(String key, @Nullable Object value) {
        try {
            return json.write(value);
        } catch (IOException failure) {
            throw new IllegalArgumentException(
                    "The value for '" + key + "' cannot be written as JSON. Nothing was changed.", failure);
        }
    }

    <T> @Nullable T parse(KeyValue entry, JsonType<T> type) {
        return parse("'" + entry.key() + "'", entry.value(), type);
    }

    @SuppressWarnings("unchecked")
    <T> @Nullable T parse(String subject, byte[] value, JsonType<T> as) {
        try {
            return (T) (as.type instanceof Class<?> plain ? json.read(value, plain) : json.readGeneric(value, as.type));
        } catch (IOException failure) {
            throw new IllegalArgumentException(
                    "The value of " + subject + " is not JSON for " + as.type.getTypeName() + ".", failure);
        }
    }

    <T> KeyUpdate<T> newUpdate(Collection<String> keys, JsonType<T> type, Consumer<Map<String, T>> change) {
        return new KeyUpdate<>(Set.copyOf(keys), entry -> parse(entry, type), this::encode, change, System.nanoTime());
    }

    <T> PendingCall<Optional<Map<String, T>>> write(KeyUpdate<T> update, Map<String, KeyValue> read) {
        return runtime.start("update", "", client -> update.write(client, read));
    }

    PendingCall<Boolean> delete(String key, WriteOptions options) {
        return runtime.start("delete", key, client -> client.delete(key, options));
    }

    PendingCall<Long> increment(String key, long delta, WriteOptions options) {
        return runtime.start("increment", key, client -> client.increment(key, delta, options));
    }

    PendingCall<WriteResult> touch(String key, Duration ttl, WriteOptions options) {
        return runtime.start("touch", key, client -> client.touch(key, ttl, options));
    }

    PendingCall<TransactionResult> commit(Transaction transaction, WriteOptions options) {
        return runtime.start("transaction", "", client -> client.commit(transaction, options));
    }

    PendingCall<KeyPage> page(String prefix, ListOptions options) {
        return runtime.start("list", prefix, client -> client.list(prefix, options));
    }

    PendingCall<KeyPage> waitForChange(String prefix, ListOptions options, KeyPage known, Duration wait) {
        return runtime.start("wait", prefix, client -> client.waitForChange(prefix, options, known, wait));
    }

    PendingCall<KeyHistory> history(String key) {
        return runtime.start("history", key, client -> client.history(key));
    }

    PendingCall<UndoPlan> planUndo(String key, boolean isPrefix, @Nullable String to) {
        return runtime.start("plan-undo", key, client -> client.planUndo(key, isPrefix, to));
    }

    PendingCall<List<String>> undo(UndoPlan plan) {
        return runtime.start("undo", "", client -> client.undo(plan, done -> {}));
    }

    PendingCall<Long> count(String prefix, @Nullable String start, @Nullable String end) {
        return runtime.start("count", prefix, client -> client.count(prefix, start, end));
    }

    PendingCall<Long> deletePrefix(String prefix, @Nullable String start, @Nullable String end) {
        return runtime.start("delete-prefix", prefix, client -> client.deletePrefix(prefix, start, end));
    }
}
