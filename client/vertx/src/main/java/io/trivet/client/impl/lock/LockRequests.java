package io.trivet.client.impl.lock;

import io.trivet.api.LockStatus;
import io.trivet.client.TrivetClientOptions;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.NodeRequest.Kind;
import io.trivet.client.impl.call.NodeResponse;
import io.trivet.client.impl.call.RequestUri;
import io.trivet.client.impl.call.WriteCertainty;
import io.trivet.client.impl.key.KeyRequests;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/** Translates the operations on locks into requests of the HTTP API, and their responses into results. */
public final class LockRequests {
    private static final long MAX_WAIT_MILLIS = 30_000;

    /** Behind a load balancer, only the end of a wait shows that a node is paused. */
    private static final long MAX_BALANCED_WAIT_MILLIS = 5_000;

    /** @param waitedMillis the lease has started at least this long after the request was sent */
    record Grant(long fencingNumber, int permit, long waitedMillis) {}

    /** @param etag changes with the holders */
    record Snapshot(String etag, LockStatus status) {}

    private LockRequests() {}

    static long maxWaitMillis(TrivetClientOptions options) {
        return options.isLoadBalancer() ? MAX_BALANCED_WAIT_MILLIS : MAX_WAIT_MILLIS;
    }

    static NodeRequest<Grant> acquire(LockSpec lock, UUID leaseId, long waitMillis) {
        RequestUri uri = uri(lock)
                .with("lease", KeyRequests.format(lock.lease()))
                .with("permits", Integer.toString(lock.permits()))
                .with("owner", lock.owner());
        NodeRequest<Grant> request = write(HttpMethod.POST, lock, uri, LockRequests::grantOf);
        request.header("idempotency-key", "leaseId", leaseId.toString());
        request.waitMillis = waitMillis;
        return request;
    }

    /** A short lease retries more often. Otherwise it could run out during a pause, after an outage has ended. */
    static NodeRequest<Grant> renew(LockSpec lock, UUID leaseId) {
        NodeRequest<Grant> request =
                write(HttpMethod.PUT, lock, uri(lock).with("lease_id", leaseId.toString()), LockRequests::grantOf);
        request.urgent = true;
        request.maxBackoffMillis =
                Math.min(request.maxBackoffMillis, lock.lease().toMillis() / 50);
        return request;
    }

    /** Succeeds once the lease neither holds the lock nor waits for it, even if it did not before. */
    static NodeRequest<Void> release(LockSpec lock, UUID leaseId) {
        NodeRequest<Void> request =
                write(HttpMethod.DELETE, lock, uri(lock).with("lease_id", leaseId.toString()), response -> null);
        request.urgent = true;
        request.allowsAbsentKey = true;
        return request;
    }

    /** @param known null to read at once; otherwise the request waits until the holders differ from these */
    static NodeRequest<Snapshot> read(LockSpec lock, Snapshot known, long waitMillis) {
        NodeRequest<Snapshot> request = new NodeRequest<>(
                HttpMethod.GET,
                uri(lock),
                Kind.QUICK,
                response ->
                        response.status() == 304 ? known : new Snapshot(response.etag(), statusOf(response.json())));
        request.header("if-none-match", "known", known == null ? null : known.etag());
        request.waitMillis = waitMillis;
        return request;
    }

    private static <T> NodeRequest<T> write(
            HttpMethod method, LockSpec lock, RequestUri uri, Function<NodeResponse, T> decoder) {
        NodeRequest<T> request = new NodeRequest<>(method, uri, Kind.QUICK, decoder);
        request.key = lock.key();
        request.certainty = WriteCertainty.ofRepeatable();
        return request;
    }

    private static Grant grantOf(NodeResponse response) {
        JsonObject json = response.json();
        return new Grant(json.getLong("fencing_number"), json.getInteger("permit"), json.getLong("waited_ms", 0L));
    }

    public static LockStatus statusOf(JsonObject json) {
        return new LockStatus(
                json.getString("name"),
                each(
                        json,
                        "holders",
                        holder -> new LockStatus.Holder(
                                UUID.fromString(holder.getString("lease_id")),
                                holder.getString("owner"),
                                holder.getLong("fencing_number"),
                                holder.getInteger("permit"),
                                Instant.parse(holder.getString("expires_at")))),
                each(json, "waiters", waiter -> waiter.getString("owner")));
    }

    public static <T> List<T> each(JsonObject json, String array, Function<JsonObject, T> decoder) {
        return json.getJsonArray(array).stream()
                .map(JsonObject.class::cast)
                .map(decoder)
                .toList();
    }

    private static RequestUri uri(LockSpec lock) {
        return new RequestUri("/v1/locks/" + RequestUri.encode(lock.name())).with("prefix", lock.prefix());
    }
}
