package io.trivet.rest.batch;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.WriteReply;
import io.trivet.rest.data.Etags;
import io.trivet.rest.data.Fields;
import io.trivet.rest.data.Seen;
import io.trivet.rest.data.Written;
import io.trivet.rest.http.Admission;
import io.trivet.rest.http.ProblemType;
import io.trivet.rest.http.Refusal;
import io.trivet.rest.http.Response;
import io.trivet.rest.json.ValueJson;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The answers to the operations of one batch; what they hold of values is bounded. */
final class BatchAnswers {
    private static final String STATUS = "status";

    private static final byte[] START = "{\"results\":[".getBytes(StandardCharsets.US_ASCII);

    /** An operation and its result, without key and value. */
    private static final int BYTES_PER_OPERATION = 600;

    private final int mostBytes;
    private final Admission.Ticket ticket;
    private final byte[][] results;
    private long bytes;

    /** Throws a {@link Refusal} if there is no memory for so many results. */
    BatchAnswers(int operations, int mostBytes, Admission.Ticket ticket) {
        ticket.reserveAnswer((long) operations * BYTES_PER_OPERATION);
        this.mostBytes = mostBytes;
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

    Response response() {
        int length = START.length
                + Arrays.stream(results).mapToInt(result -> result.length + 1).sum()
                + 1;
        ByteBuffer json = ByteBuffer.allocate(length).put(START);
        for (int i = 0; i < results.length; i++) {
            json.put(results[i]).put((byte) (i + 1 < results.length ? ',' : ']'));
        }
        return Response.of(200).content(Response.JSON, json.put((byte) '}').array());
    }

    JsonObject written(Written written) {
        WriteReply reply = written.reply();
        int status = reply.kind() == WriteReply.Kind.DELETED ? 204 : written.created() ? 201 : 200;
        JsonObject answer = new JsonObject()
                .put(STATUS, status)
                .put("operation", written.id().toString())
                .put("replica", written.replica());
        return reply.version() == 0
                ? answer
                : answer.put("etag", Etags.text(reply.etag())).put("version", reply.version());
    }

    /** Throws a {@link Refusal} if the value does not fit the answer or the memory. */
    byte[] seen(Bytes key, Seen seen) {
        int size = seen.content().bytes().length();
        if (bytes + size > mostBytes) {
            throw new Refusal(
                    ProblemType.CONTENT_TOO_LARGE,
                    "The values of one batch's answer have at most " + mostBytes
                            + " bytes together: read this key again.");
        }

        JsonObject answer = new JsonObject()
                .put(STATUS, 200)
                .put("replica", seen.replica())
                .put("etag", Etags.text(seen.state().etag()))
                .put("version", seen.state().version())
                .put("type", seen.content().mediaType())
                .put("value", ValueJson.tagged(seen.content().bytes()));
        seen.id().ifPresent(id -> answer.put("operation", id.toString()));
        seen.expiry().ifPresent(instant -> answer.put("expires_at", instant));
        byte[] encoded = encode(key, answer);
        ticket.reserve(encoded.length);
        bytes += size;
        return encoded;
    }

    static JsonObject refused(Refusal refusal) {
        JsonObject answer = new JsonObject().put(STATUS, refusal.type().status());
        JsonObject problem = refusal.problem();
        refusal.header(Fields.OPERATION).ifPresent(id -> {
            answer.put("operation", id);
            if (refusal.type() == ProblemType.OUTCOME_UNKNOWN) {
                problem.put("detail", unknown(id));
            }
        });
        return answer.put("problem", problem);
    }

    /** A retry is another batch, and has the id in it. */
    private static String unknown(String id) {
        return "The write was begun, and whether it took effect is not known: it may yet. Send this very operation"
                + " again with \"id\": \"" + id
                + "\" within 30 s of when you first did, and it takes effect once only; after that, read the key to"
                + " see.";
    }
}
