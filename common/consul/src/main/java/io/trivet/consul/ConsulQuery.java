package io.trivet.consul;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.data.Bytes;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.service.RequestFieldParser;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** A read of one key or of a prefix. Blocking queries that are equal share their reads. */
record ConsulQuery(Form form, Bytes key, Bytes separator) {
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
     * @param next present if the result has only the names up to this key
     */
    record Result(Optional<byte[]> body, long index, Set<Bytes> holders, long changesAt, Optional<Bytes> next) {
        JsonArrayStream.Part toPart() {
            return new JsonArrayStream.Part(body.orElseGet(() -> new byte[] {'[', ']'}), next);
        }

        /** A stream's index cannot cover unread keys, so it claims a change (rule stream-long-lists-of-names). */
        long indexOfStream() {
            return index + ThreadLocalRandom.current().nextLong(HASHES);
        }
    }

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

    /** A prefix's index is the time of its newest write, followed by a hash (rule prefix-index-hashes-keys). */
    long indexOf(List<ConsulEntry> entries, long writtenAt) {
        if (!isPrefix()) {
            return entries.isEmpty() ? ABSENT : entries.get(0).shown().modifyIndex();
        }
        long hash = KeyHash.hash(key.array());
        for (ConsulEntry entry : entries) {
            hash = KeyHash.hash(entry.key().array(), 0, entry.key().length(), hash + entry.modifyIndex());
        }
        return Math.max(1, writtenAt / 1_000 - START_OF_2026) * HASHES + Math.floorMod(hash, HASHES);
    }

    /** Returns the client's index if nothing has changed, and else a higher one (rule prefix-index-never-falls). */
    long indexFor(long clientIndex, long index) {
        if (isPrefix()) {
            return Math.max(index, clientIndex + Math.floorMod(index - clientIndex, HASHES));
        } else if (index == ABSENT) {
            return Math.max(ABSENT, clientIndex | 1);
        }
        return index;
    }

    byte[] encode(List<ConsulEntry> entries) {
        if (form == Form.RAW) {
            return entries.get(0).value().array();
        }
        JsonArray json = new JsonArray();
        entries.forEach(entry ->
                json.add(form == Form.KEYS ? entry.key().text() : entry.shown().toJson()));
        return json.toBuffer().getBytes();
    }

    ApiResponse toResponse(Optional<byte[]> found, long index, long clientIndex) {
        String type = form == Form.RAW ? RequestFieldParser.TEXT_PLAIN : ApiResponse.JSON;
        ApiResponse response =
                found.map(body -> ApiResponse.of(200).body(type, body)).orElseGet(() -> ApiResponse.of(404));
        return ConsulDialect.withIndex(response, indexFor(clientIndex, index));
    }
}
