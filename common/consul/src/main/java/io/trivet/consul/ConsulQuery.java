package io.trivet.consul;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyHash;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.http.HttpApi;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.RequestMemory;
import io.trivet.http.service.RequestFieldParser;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A read of one key or of a prefix. Blocking queries that are equal share their reads. */
record ConsulQuery(Form form, Bytes key, Bytes separator) {
    private static final int MAX_REMOVED_KEYS = 64;
    private static final long START_OF_2026 = 1_767_225_600;
    private static final long HASHES = 1 << 22;
    private static final long ABSENT = 3;

    enum Form {
        ENTRY,
        RAW,
        RECURSE,
        KEYS
    }

    /**
     * @param body empty for the status 404
     * @param holders the records of the sessions that hold the keys
     * @param changesAt the time at which the first key expires or the first holder is due
     */
    record Result(Optional<byte[]> body, long index, Set<Bytes> holders, long changesAt) {}

    static ConsulQuery of(ApiRequest request) {
        QueryParameters query = request.query();
        if (query.has("keys")) {
            String text = query.get("separator").orElse("");
            Bytes separator = text.isEmpty() ? Bytes.EMPTY : RequestFieldParser.key(text);
            return new ConsulQuery(Form.KEYS, ConsulFields.prefix(request), separator);
        } else if (query.has("recurse")) {
            return new ConsulQuery(Form.RECURSE, ConsulFields.prefix(request), Bytes.EMPTY);
        }
        Bytes key = RequestFieldParser.keyFromPath(request.pathVariable());
        return new ConsulQuery(query.has("raw") ? Form.RAW : Form.ENTRY, key, Bytes.EMPTY);
    }

    boolean isPrefix() {
        return form == Form.RECURSE || form == Form.KEYS;
    }

    Future<Result> run(HttpApi.Services services, Caller caller, long timeoutMillis) {
        RequestMemory.Ticket ticket = services.memory().newTicket();
        ClusterAccess cluster = new ClusterAccess(services, caller, ticket, timeoutMillis);
        SessionLookup sessions = new SessionLookup(cluster);
        return sessions.readWithHolders(() -> read(cluster), List.of())
                .compose(items -> removeDeleted(items, sessions, cluster).map(removed -> toResult(items, sessions)))
                .andThen(done -> ticket.release());
    }

    private Future<List<ListedKey>> read(ClusterAccess cluster) {
        KeySpan span = new KeySpan(key, Bytes.EMPTY, Bytes.EMPTY, false, separator, Bytes.EMPTY);
        return switch (form) {
            case ENTRY, RAW -> cluster.readAll(Set.of(key));
            case RECURSE -> cluster.snapshot(span);
            case KEYS -> cluster.list(span, false, any -> true);
        };
    }

    /** Removes some rows that already appear deleted. After a failure, a later read does it (S7). */
    private static Future<?> removeDeleted(List<ListedKey> items, SessionLookup sessions, ClusterAccess cluster) {
        List<ListedKey> deleted = items.stream()
                .filter(item -> sessions.visible(item).isEmpty() && sessions.lockDelayLeft(item) == 0)
                .limit(MAX_REMOVED_KEYS)
                .toList();
        if (deleted.isEmpty()) {
            return Future.succeededFuture();
        }
        // The holder of a shared key may be live at another site.
        return cluster.sharedKeys()
                .compose(shared -> Future.join(deleted.stream()
                        .filter(item -> !shared.test(item.key()))
                        .map(item -> cluster.write(item.key(), new Action.Delete(), Precondition.ifMatch(item.etag())))
                        .toList()))
                .otherwiseEmpty();
    }

    private Result toResult(List<ListedKey> items, SessionLookup sessions) {
        List<ConsulEntry> entries = new ArrayList<>();
        long writtenAt = 0;
        long changesAt = KeyState.NEVER;
        for (ListedKey item : items) {
            Optional<ConsulEntry> entry = sessions.visible(item);
            if (entry.isPresent()) {
                entries.add(entry.get());
                writtenAt = Math.max(writtenAt, item.writtenAt());
                changesAt = Math.min(changesAt, item.expiresAt());
            }
        }
        Set<Bytes> holders = new HashSet<>();
        for (ConsulSession holder : sessions.allLive()) {
            holders.add(holder.stored().key());
            changesAt = Math.min(changesAt, holder.endsAt());
        }
        long index = indexOf(entries, writtenAt);
        boolean isFound = !entries.isEmpty() || form == Form.KEYS && key.isEmpty();
        return new Result(isFound ? Optional.of(encode(entries)) : Optional.empty(), index, holders, changesAt);
    }

    /** A prefix's index is the time of its newest write, followed by a hash (I3). */
    private long indexOf(List<ConsulEntry> entries, long writtenAt) {
        if (!isPrefix()) {
            return entries.isEmpty() ? ABSENT : entries.get(0).modifyIndex();
        }
        long hash = KeyHash.hash(key.array());
        for (ConsulEntry entry : entries) {
            hash = KeyHash.hash(entry.key().array(), 0, entry.key().length(), hash + entry.modifyIndex());
        }
        return Math.max(1, writtenAt / 1_000 - START_OF_2026) * HASHES + Math.floorMod(hash, HASHES);
    }

    /** Returns the client's own index if nothing has changed. Otherwise it rises, even after a delete (I2, I4). */
    long indexFor(long clientIndex, long index) {
        if (!isPrefix()) {
            return index == ABSENT ? Math.max(ABSENT, clientIndex | 1) : index;
        }
        return Math.max(index, clientIndex + Math.floorMod(index - clientIndex, HASHES));
    }

    private byte[] encode(List<ConsulEntry> entries) {
        if (form == Form.RAW) {
            return entries.get(0).value().array();
        }
        JsonArray json = new JsonArray();
        entries.forEach(entry -> json.add(form == Form.KEYS ? entry.key().text() : entry.toJson()));
        return json.toBuffer().getBytes();
    }

    ApiResponse toResponse(Result result, long clientIndex) {
        String type = form == Form.RAW ? RequestFieldParser.TEXT_PLAIN : ApiResponse.JSON;
        ApiResponse response =
                result.body.map(body -> ApiResponse.of(200).body(type, body)).orElseGet(() -> ApiResponse.of(404));
        return ConsulDialect.withIndex(response, indexFor(clientIndex, result.index));
    }
}
