package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestMemory;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.OutcomeMapper;
import io.trivet.http.service.ReadResponse;
import io.trivet.http.service.ResultJson;
import io.trivet.http.service.WriteReceipt;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Collects the results of a batch as JSON, and limits the total size of their values. */
final class BatchResults {
    private static final byte[] START = "{\"results\":[".getBytes(StandardCharsets.US_ASCII);

    private final int maxValueBytes;
    private final RequestMemory.Ticket ticket;
    private final byte[][] results;
    private long valueBytes;

    /** Throws a {@link ProblemException} if there is not enough memory for the results. */
    BatchResults(int operations, int maxValueBytes, RequestMemory.Ticket ticket) {
        ticket.reserveResponse((long) operations * ResultJson.BYTES_PER_OPERATION);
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

    JsonObject ofWrite(Action action, WriteReceipt receipt) {
        return ResultJson.ofWrite(action, receipt.reply())
                .put("operation", receipt.id().toString())
                .put("replica", receipt.replica());
    }

    /** Throws a {@link ProblemException} if the value exceeds the response limit or the available memory. */
    byte[] ofRead(Bytes key, ReadResponse stored) {
        int size = stored.content().bytes().length();
        if (valueBytes + size > maxValueBytes) {
            throw new ProblemException(
                    ProblemType.CONTENT_TOO_LARGE,
                    "The values in this response exceed the limit of " + maxValueBytes
                            + " bytes. Read this key in another request.");
        }

        JsonObject result = ResultJson.ofRead(stored.state()).put("replica", stored.replica());
        stored.id().ifPresent(id -> result.put("operation", id.toString()));
        byte[] encoded = encode(key, result);
        ticket.reserve(encoded.length);
        valueBytes += size;
        return encoded;
    }

    static JsonObject ofProblem(ProblemException problem) {
        JsonObject result =
                new JsonObject().put(ResultJson.STATUS, problem.type().status());
        JsonObject json = problem.toJson();
        problem.header(ApiHeaders.OPERATION).ifPresent(id -> {
            result.put("operation", id);
            if (problem.type() == ProblemType.OUTCOME_UNKNOWN) {
                json.put("detail", outcomeUnknownDetail(id));
            }
        });
        return result.put("problem", json);
    }

    /** Replaces the usual advice, because a batch carries idempotency keys in its body. */
    private static String outcomeUnknownDetail(String id) {
        return "The write was started but not confirmed, so it may or may not take effect."
                + " Retry it with \"idempotency_key\": \"" + id
                + "\" within 30 s of the first attempt; it will be applied at most once."
                + OutcomeMapper.RETRY_LIMIT;
    }
}
