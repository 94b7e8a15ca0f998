package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.WriteReply;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestLimiter;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.StoredValue;
import io.trivet.http.service.ValueJson;
import io.trivet.http.service.WriteReceipt;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The answers to the operations of one batch; what they hold of values is bounded. */
final class BatchResults {
    private static final String STATUS = "status";

    private static final byte[] START = "{\"results\":[".getBytes(StandardCharsets.US_ASCII);

    /** An operation and its result, without key and value. */
    private static final int BYTES_PER_OPERATION = 600;

    private final int maxValueBytes;
    private final RequestLimiter.Ticket ticket;
    private final byte[][] results;
    private long valueBytes;

    /** Throws a {@link ProblemException} if there is no memory for so many results. */
    BatchResults(int operations, int maxValueBytes, RequestLimiter.Ticket ticket) {
        ticket.reserveResponse((long) operations * BYTES_PER_OPERATION);
        this.maxValueBytes = maxValueBytes;
        this.ticket = ticket;
        this.results = new byte[operations][];
    }

    /** Each result is encoded as it arrives, so that no turn of the event loop encodes a whole batch. */
    static byte[] encode(Bytes key, JsonObject result) {
        return result.put("key", key.text()).toBuffer().getBytes();
    }

    void set(int index, byte[] result) {
        results[index] = result;
    }

    ApiResponse response() {
        int length = START.length
                + Arrays.stream(results).mapToInt(result -> result.length + 1).sum()
                + 1;
        ByteBuffer json = ByteBuffer.allocate(length).put(START);
        for (int i = 0; i < results.length; i++) {
            json.put(results[i]).put((byte) (i + 1 < results.length ? ',' : ']'));
        }
        return ApiResponse.of(200).body(ApiResponse.JSON, json.put((byte) '}').array());
    }

    JsonObject ofWrite(WriteReceipt written) {
        WriteReply reply = written.reply();
        int status = reply.kind() == WriteReply.Kind.DELETED ? 204 : written.created() ? 201 : 200;
        JsonObject result = new JsonObject()
                .put(STATUS, status)
                .put("operation", written.id().toString())
                .put("replica", written.replica());
        return reply.version() == 0
                ? result
                : result.put("etag", EntityTags.format(reply.etag())).put("version", reply.version());
    }

    /** Throws a {@link ProblemException} if the value does not fit the answer or the memory. */
    byte[] ofRead(Bytes key, StoredValue seen) {
        int size = seen.content().bytes().length();
        if (valueBytes + size > maxValueBytes) {
            throw new ProblemException(
                    ProblemType.CONTENT_TOO_LARGE,
                    "The values of one batch's answer have at most " + maxValueBytes
                            + " bytes together: read this key again.");
        }

        JsonObject result = new JsonObject()
                .put(STATUS, 200)
                .put("replica", seen.replica())
                .put("etag", EntityTags.format(seen.state().etag()))
                .put("version", seen.state().version())
                .put("type", seen.content().mediaType())
                .put("value", ValueJson.tagged(seen.content().bytes()));
        seen.id().ifPresent(id -> result.put("operation", id.toString()));
        seen.expiry().ifPresent(instant -> result.put("expires_at", instant));
        byte[] encoded = encode(key, result);
        ticket.reserve(encoded.length);
        valueBytes += size;
        return encoded;
    }

    static JsonObject ofProblem(ProblemException refusal) {
        JsonObject result = new JsonObject().put(STATUS, refusal.type().status());
        JsonObject json = refusal.toJson();
        refusal.header(ApiHeaders.OPERATION).ifPresent(id -> {
            result.put("operation", id);
            if (refusal.type() == ProblemType.OUTCOME_UNKNOWN) {
                json.put("detail", unknown(id));
            }
        });
        return result.put("problem", json);
    }

    /** A retry is another batch, and has the id in it. */
    private static String unknown(String id) {
        return "The write was begun, and whether it took effect is not known: it may yet. Send this very operation"
                + " again with \"idempotency_key\": \"" + id
                + "\" within 30 s of when you first did, and it takes effect once only; after that, read the key to"
                + " see.";
    }
}
