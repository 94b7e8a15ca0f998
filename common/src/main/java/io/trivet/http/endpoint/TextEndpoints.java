package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.Route;
import io.trivet.http.server.StrictDecoding;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.MediaType;
import io.trivet.http.service.ReplicaAcknowledgement;
import io.trivet.http.service.ReplicaAcknowledgement.Acks;
import io.vertx.core.Future;
import java.util.List;

/** {@code POST} or {@code PUT /api/kv/{key}}: stores a text, whatever type it is sent as. */
public final class TextEndpoints implements Route.Endpoint {
    /** What is told beyond the write itself is not waited for longer. */
    private static final long MOST_MILLIS_TO_ASK = 500;

    private final KeyValueService data;
    private final ReplicaAcknowledgement replication;
    private final int statusForNewKey;

    public TextEndpoints(KeyValueService data, ReplicaAcknowledgement replication, int statusForNewKey) {
        this.data = data;
        this.replication = replication;
        this.statusForNewKey = statusForNewKey;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        Bytes key = TextKeys.of(call.pathVariable());
        if (!StrictDecoding.isUtf8(call.body())) {
            throw new ProblemException(
                    ProblemType.MALFORMED_CONTENT,
                    "This is no text in UTF-8: PUT bytes to /v1/kv/" + call.pathVariable() + ".");
        }
        Operation.Action put =
                new Operation.Action.Put(Bytes.of(call.body()), MediaType.TEXT_PLAIN, Operation.Action.NO_TTL);
        return data.write(key, put, call)
                .compose(written -> replication
                        .awaitMajority(key, written, MOST_MILLIS_TO_ASK)
                        .map(progress -> written.addHeaders(
                                ApiResponse.text(written.created() ? statusForNewKey : 200, sentence(progress)))));
    }

    private String sentence(Acks progress) {
        List<String> missing = data.names().nameOf(progress.missing());
        return "Stored successfully. {Synchronous Replicas: " + data.names().nameOf(progress.holders())
                + "}, {Asynchronous Replica: " + (missing.isEmpty() ? "none" : String.join(", ", missing)) + "}";
    }
}
