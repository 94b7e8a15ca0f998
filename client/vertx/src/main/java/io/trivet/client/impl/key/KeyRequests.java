package io.trivet.client.impl.key;

import io.trivet.api.Consistency;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.KeyVersions;
import io.trivet.api.ListOptions;
import io.trivet.api.ReadOptions;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.NodeRequest.Kind;
import io.trivet.client.impl.call.NodeResponse;
import io.trivet.client.impl.call.OptionsCheck;
import io.trivet.client.impl.call.RequestUri;
import io.trivet.client.impl.call.WriteCertainty;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Translates operations on keys into requests of the HTTP API, and their responses into results. */
public final class KeyRequests {
    /** Nodes queue larger values, and reject them if the timeout is short. */
    private static final int MAX_QUICK_BYTES = 64 << 10;

    private KeyRequests() {}

    public static NodeRequest<Optional<KeyValue>> get(String key, ReadOptions options) {
        boolean local = options.getConsistency() == Consistency.LOCAL;
        OptionsCheck.require(
                local == (options.getWorker() != null), "worker", "must be set exactly if the consistency is LOCAL");
        OptionsCheck.require(!local || options.getSession() == null, "session", "is not available in a local read");
        RequestUri uri = uri(key).with("worker", options.getWorker());
        if (options.getConsistency() != Consistency.LINEARIZABLE) {
            uri.with("consistency", local ? "local" : "session");
        }
        NodeRequest<Optional<KeyValue>> request = read(key, uri, null);
        request.header("trivet-seen", "seen", options.getSeen());
        request.joinSession(options.getSession());
        // The worker of a local read says nothing about the leader.
        request.key = local ? null : key;
        return request;
    }

    public static NodeRequest<Optional<KeyVersions>> versions(String key, ReadOptions options) {
        OptionsCheck.require(
                options.getConsistency() == Consistency.LINEARIZABLE && options.getWorker() == null,
                "consistency",
                "must be LINEARIZABLE, without a worker, to read all versions");
        NodeRequest<Optional<KeyVersions>> request = new NodeRequest<>(
                HttpMethod.GET,
                uri(key).with("versions", ""),
                Kind.QUICK,
                response ->
                        response.isKeyAbsent() ? Optional.empty() : Optional.of(StoredVersion.allOf(response.json())));
        request.joinSession(options.getSession());
        request.key = key;
        request.allowsAbsentKey = true;
        return request;
    }

    /**
     * @param known null to wait until the key exists
     */
    public static NodeRequest<Optional<KeyValue>> longPoll(String key, KeyValue known, Duration wait) {
        NodeRequest<Optional<KeyValue>> request = read(key, uri(key), known);
        request.header("if-none-match", "known", known == null ? null : known.etag());
        request.key = key;
        request.waitMillis = waitMillis(wait);
        return request;
    }

    private static long waitMillis(Duration wait) {
        OptionsCheck.require(
                wait.toMillis() >= 100 && wait.toMillis() <= 30_000, "wait", "must be between 100 ms and 30 s");
        return wait.toMillis();
    }

    private static NodeRequest<Optional<KeyValue>> read(String key, RequestUri uri, KeyValue known) {
        NodeRequest<Optional<KeyValue>> request =
                new NodeRequest<>(HttpMethod.GET, uri, Kind.QUICK, response -> switch (response.status()) {
                    case 404 -> Optional.empty();
                    case 304 -> Optional.of(known);
                    default -> Optional.of(StoredValue.of(key, response));
                });
        request.allowsAbsentKey = true;
        return request;
    }

    public static NodeRequest<WriteResult> put(String key, Buffer value, String defaultType, WriteOptions options) {
        OptionsCheck.requireApplicable("put", options);
        RequestUri uri = uri(key).with("ttl", format(options.getTtl()));
        NodeRequest<WriteResult> request = write(HttpMethod.PUT, key, uri, value, options, KeyRequests::written);
        request.header(
                "content-type",
                "contentType",
                options.getContentType() == null ? defaultType : options.getContentType());
        return request;
    }

    public static NodeRequest<Boolean> delete(String key, WriteOptions options) {
        OptionsCheck.requireApplicable("delete", options);
        NodeRequest<Boolean> request =
                write(HttpMethod.DELETE, key, uri(key), null, options, response -> !response.isKeyAbsent());
        request.allowsAbsentKey = true;
        return request;
    }

    public static NodeRequest<Long> increment(String key, long delta, WriteOptions options) {
        OptionsCheck.requireApplicable("increment", options);
        RequestUri uri = uri(key).with("increment", Long.toString(delta))
                .with("ttl", format(options.getTtl()))
                .with("min", Objects.toString(options.getMin(), null))
                .with("max", Objects.toString(options.getMax(), null));
        return write(
                HttpMethod.POST,
                key,
                uri,
                null,
                options,
                response -> Long.valueOf(response.body().toString().strip()));
    }

    /** A touch with {@code If-Match} renews a lease, so it is urgent. */
    public static NodeRequest<WriteResult> touch(String key, Duration ttl, WriteOptions options) {
        OptionsCheck.requireApplicable("touch", options);
        NodeRequest<WriteResult> request = write(
                HttpMethod.POST,
                key,
                uri(key).with("touch", "").with("ttl", format(ttl)),
                null,
                options,
                KeyRequests::written);
        request.urgent = options.getIfMatch() != null;
        return request;
    }

    private static <T> NodeRequest<T> write(
            HttpMethod method,
            String key,
            RequestUri uri,
            Buffer value,
            WriteOptions options,
            Function<NodeResponse, T> decoder) {

        boolean slow = options.isAcksAll() || value != null && value.length() > MAX_QUICK_BYTES;
        NodeRequest<T> request = new NodeRequest<>(
                method, uri.with("acks", options.isAcksAll() ? "all" : null), slow ? Kind.SLOW : Kind.QUICK, decoder);
        request.header("if-match", "ifMatch", options.getIfMatch());
        request.header("if-none-match", "ifNoneMatch", options.getIfNoneMatch());
        request.joinSession(options.getSession());
        request.key = key;
        request.body = value;
        request.certainty = WriteCertainty.ofWrite(options.getIdempotencyKey());
        return request;
    }

    private static WriteResult written(NodeResponse response) {
        Optional<WriteResult.Replicas> replicas =
                Optional.ofNullable(response.headers().get("trivet-replicas")).map(KeyRequests::replicas);
        return new WriteResult(
                response.status() == 201, response.etag(), response.version(), response.fencingNumber(), replicas);
    }

    private static WriteResult.Replicas replicas(String fraction) {
        String[] counts = fraction.split("/");
        return new WriteResult.Replicas(Integer.parseInt(counts[0]), Integer.parseInt(counts[1]));
    }

    public static NodeRequest<KeyPage> list(String prefix, ListOptions options) {
        return new NodeRequest<>(HttpMethod.GET, listUri(prefix, options), Kind.SLOW, KeyRequests::page);
    }

    public static NodeRequest<KeyPage> longPoll(String prefix, ListOptions options, KeyPage known, Duration wait) {
        OptionsCheck.require(options.isSnapshot(), "snapshot", "must be set to wait for a change");
        NodeRequest<KeyPage> request = new NodeRequest<>(
                HttpMethod.GET,
                listUri(prefix, options),
                Kind.SLOW,
                response -> response.status() == 304 ? known : page(response));
        request.header("if-none-match", "known", known.etag().orElse(null));
        request.waitMillis = waitMillis(wait);
        return request;
    }

    private static RequestUri listUri(String prefix, ListOptions options) {
        return RequestUri.ofKeys("/v1/kv", prefix, options.getStart(), options.getEnd())
                .with("reverse", options.isReverse() ? "true" : null)
                .with("delimiter", options.getDelimiter())
                .with("consistency", options.isSnapshot() ? "snapshot" : null)
                .with("after", options.getAfter())
                .with("limit", options.isSnapshot() ? null : Integer.toString(options.getLimit()))
                .with("values", Boolean.toString(options.isValues()))
                .with("deleted", options.isHistoryBytes() ? "true" : null)
                .with("conflicts", options.isOnlyConflicts() ? "true" : null);
    }

    private static KeyPage page(NodeResponse response) {
        JsonObject page = response.json();
        List<KeyValue> entries = page.getJsonArray("keys").stream()
                .map(entry -> StoredValue.of((JsonObject) entry))
                .toList();
        List<String> folders = page.getJsonArray("folders", JsonArray.of()).stream()
                .map(String.class::cast)
                .toList();
        Map<String, Integer> historyBytes = page.getJsonObject("history_bytes", JsonObject.of()).stream()
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, size -> (Integer) size.getValue()));
        Optional<String> etag = Optional.ofNullable(response.headers().get("etag"));
        return new KeyPage(entries, Optional.ofNullable(page.getString("next")), folders, historyBytes, etag);
    }

    public static String format(Duration duration) {
        return duration == null ? null : duration.toMillis() + "ms";
    }

    private static RequestUri uri(String key) {
        return new RequestUri("/v1/kv/" + RequestUri.encode(Objects.requireNonNull(key, "key")));
    }
}
