package io.trivet.http.lock;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.lock.LockCodec;
import io.trivet.core.lock.LockState;
import io.trivet.core.lock.LockState.Holder;
import io.trivet.http.backend.WatchService;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.KeyValueService.WriteOptions;
import io.trivet.http.service.ListParameters;
import io.trivet.http.service.WriteReceipt;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;

/** Acquires, renews, releases, shows and lists the locks at {@code /v1/locks}. The key's leader decides all changes. */
public final class LockEndpoints {
    private final KeyValueService service;
    private final Scheduler scheduler;
    private final LockWaiters waiters;

    /** @param waiting counts the waiting requests of the whole node */
    public LockEndpoints(KeyValueService service, WatchService watchService, Scheduler scheduler, LongAdder waiting) {
        this.service = service;
        this.scheduler = scheduler;
        this.waiters = new LockWaiters(service, watchService, scheduler, waiting);
    }

    public Future<ApiResponse> acquire(ApiRequest request) {
        AcquireRequest acquisition = new AcquireRequest(service, scheduler, waiters, request);
        return acquisition.start().map(receipt -> {
            JsonObject json =
                    lease(request, acquisition.leaseId(), receipt).put("waited_ms", acquisition.waitedMillis());
            return respond(ApiResponse.json(200, json), receipt);
        });
    }

    /** Ignores {@code Idempotency-Key}, because a replayed 200 would not extend the lease, which may have ended. */
    public Future<ApiResponse> renew(ApiRequest request) {
        UUID leaseId = LockParameters.leaseId(request);
        WriteOptions options = new WriteOptions(
                request.caller(), request.audit(), Precondition.NONE, service.timeoutMillis(request), Optional.empty());
        return service.write(LockParameters.key(request), new Action.Renew(leaseId), options)
                .map(receipt -> respond(ApiResponse.json(200, lease(request, leaseId, receipt)), receipt));
    }

    public Future<ApiResponse> release(ApiRequest request) {
        Bytes key = LockParameters.key(request);
        return service.write(key, new Action.Release(LockParameters.leaseId(request)), request)
                .map(receipt -> {
                    // This is faster than the watch.
                    waiters.onChange(key);
                    return respond(ApiResponse.of(204), receipt);
                });
    }

    private static JsonObject lease(ApiRequest request, UUID leaseId, WriteReceipt receipt) {
        return JsonObject.of(
                "name",
                LockParameters.name(request),
                LockParameters.LEASE_ID,
                leaseId.toString(),
                "fencing_number",
                receipt.reply().fencingNumber(),
                "permit",
                receipt.reply().counter());
    }

    private static ApiResponse respond(ApiResponse response, WriteReceipt receipt) {
        return response.withHeader(ApiHeaders.REPLICA, receipt.replica());
    }

    /** The ETag and the expiry are those of the holders, so that a long poll waits until the holders change. */
    public Future<ApiResponse> show(ApiRequest request) {
        return waiters.read(request.caller(), LockParameters.key(request), service.timeoutMillis(request))
                .map(lock -> {
                    // Fencing numbers grow, so other holders cannot have the same count and the same highest number.
                    long highest = lock.holders().stream()
                            .mapToLong(Holder::fencingNumber)
                            .max()
                            .orElse(0);
                    String etag = "\"" + lock.holders().size() + "-" + highest + "\"";
                    boolean known = request.query().has("wait")
                            && request.listHeader(HttpHeaders.IF_NONE_MATCH)
                                    .filter(tags -> tags.contains(etag))
                                    .isPresent();
                    ApiResponse response = known
                            ? ApiResponse.of(304)
                            : ApiResponse.json(200, toJson(LockParameters.name(request), lock));
                    lock.holders().stream()
                            .mapToLong(Holder::expiresAt)
                            .min()
                            .ifPresent(first -> response.withHeader(
                                    ApiHeaders.EXPIRES_AT,
                                    Instant.ofEpochMilli(first).toString()));
                    return response.withHeader(HttpHeaders.ETAG, "W/" + etag);
                });
    }

    public Future<ApiResponse> list(ApiRequest request) {
        String prefix = LockParameters.prefix(request);
        ListParameters page = ListParameters.of(request.query(), 100, 1_000);
        ListParameters withValues = new ListParameters(page.after(), page.limit(), true);
        // The JSON of a whole page of large locks would block the event loop.
        int pageBytes =
                Math.min(LockCodec.MAX_BYTES / 2, service.settings().sizes().page());
        KeySpan span = KeySpan.of(Bytes.utf8(prefix), Bytes.EMPTY);
        return service.list(request.caller(), span, withValues, pageBytes, service.timeoutMillis(request))
                .map(found -> {
                    JsonArray locks = new JsonArray();
                    long now = service.wallClock();
                    for (ListedKey item : found.items()) {
                        LockCodec.decode(item.content())
                                .map(lock -> lock.at(now))
                                .filter(lock -> !lock.holders().isEmpty()
                                        || !lock.queue(now).isEmpty())
                                .ifPresent(lock ->
                                        locks.add(toJson(item.key().text().substring(prefix.length()), lock)));
                    }
                    JsonObject json = JsonObject.of("locks", locks);
                    found.next().ifPresent(token -> json.put("next", token));
                    return ApiResponse.json(200, json);
                });
    }

    private JsonObject toJson(String name, LockState lock) {
        JsonArray holders = new JsonArray();
        lock.holders()
                .forEach(holder -> holders.add(JsonObject.of(
                        LockParameters.LEASE_ID,
                        holder.leaseId().toString(),
                        "owner",
                        holder.owner(),
                        "fencing_number",
                        holder.fencingNumber(),
                        "permit",
                        holder.permit(),
                        "expires_at",
                        Instant.ofEpochMilli(holder.expiresAt()).toString())));
        JsonArray queue = new JsonArray();
        lock.queue(service.wallClock())
                .forEach(waiter -> queue.add(
                        JsonObject.of(LockParameters.LEASE_ID, waiter.leaseId().toString(), "owner", waiter.owner())));
        return JsonObject.of("name", name, "holders", holders, "waiters", queue);
    }
}
