package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.Route;
import io.trivet.http.service.JsonParserThread;
import io.trivet.http.service.JsonReader;
import io.trivet.http.service.JsonSplice;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.KeyValueService.WriteOptions;
import io.trivet.http.service.ReplicaAcknowledgement;
import io.trivet.http.service.ReplicaAcknowledgement.Acks;
import io.trivet.http.service.RequestFields;
import io.trivet.http.service.StoredValue;
import io.trivet.http.service.ValueJson;
import io.trivet.http.service.WriteReceipt;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** {@code PUT /kv/{key}} and {@code PUT /kv}: stores a value, and tells where it is. */
public final class JsonValueEndpoints implements Route.Endpoint {
    /** What is told beyond the write itself is not waited for longer. */
    private static final long MOST_MILLIS_TO_ASK = 500;

    private final KeyValueService data;
    private final ReplicaAcknowledgement replication;
    private final JsonParserThread parser;
    private final boolean keyInPath;

    public JsonValueEndpoints(
            KeyValueService data, ReplicaAcknowledgement replication, JsonParserThread parser, boolean keyInPath) {
        this.parser = parser;
        this.data = data;
        this.replication = replication;
        this.keyInPath = keyInPath;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        int maxValue = data.settings().sizes().value();
        return parser.parse(call.body(), content -> Envelope.read(content, maxValue))
                .compose(envelope -> put(call, envelope));
    }

    private Future<ApiResponse> put(ApiRequest call, Envelope envelope) {
        // The value is read back for the answer.
        call.ticket().reserveResponse(envelope.value().length());
        Bytes key = key(call, envelope);
        WriteOptions terms = data.writeOptions(call);
        Precondition fields = terms.condition();
        Precondition condition = new Precondition(fields.ifMatch(), fields.ifNoneMatch(), envelope.version());
        Operation.Action put = new Operation.Action.Put(envelope.value(), envelope.type(), Operation.Action.NO_TTL);
        return data.write(key, put, terms.withCondition(condition)).compose(written -> told(key, envelope, written));
    }

    private Bytes key(ApiRequest call, Envelope envelope) {
        if (!keyInPath) {
            return envelope.key()
                    .orElseThrow(() -> JsonReader.malformed("There is no key: send {\"key\": ..., \"value\": ...}."));
        }
        Bytes key = RequestFields.keyFromPath(call.pathVariable());
        if (envelope.key().filter(other -> !other.equals(key)).isPresent()) {
            throw JsonReader.malformed("The key of the content is not that of the path: leave one out.");
        }
        return key;
    }

    private Future<ApiResponse> told(Bytes key, Envelope envelope, WriteReceipt written) {
        Future<Optional<StoredValue>> seen =
                data.readLinearizable(key, MOST_MILLIS_TO_ASK).map(Optional::of).otherwise(Optional.empty());
        Future<Acks> progress = replication.awaitMajority(key, written, MOST_MILLIS_TO_ASK);
        return Future.all(seen, progress).map(both -> {
            JsonObject head = new JsonObject().put("key", key.text());
            JsonObject tail = tail(written, seen.result(), progress.result());
            byte[] value = ValueJson.plain(envelope.value(), envelope.type());
            ApiResponse response = ApiResponse.of(written.created() ? 201 : 200)
                    .body(ApiResponse.JSON, JsonSplice.between(head, "value", value, tail));
            return written.addHeaders(response);
        });
    }

    /** The clock is not part of what a write is answered. If the key was written again since, there is none to tell. */
    private JsonObject tail(WriteReceipt written, Optional<StoredValue> seen, Acks progress) {
        JsonObject tail = new JsonObject()
                .put("version", written.reply().version())
                .put("etag", EntityTags.format(written.reply().etag()));
        seen.filter(now -> now.state().etag().equals(written.reply().etag()))
                .ifPresent(now -> tail.put("clock", now.clock()));
        return tail.put("primary", written.replica())
                .put("replicas", new JsonArray(data.names().nameOf(progress.replicas())))
                .put("synchronous", new JsonArray(data.names().nameOf(progress.holders())))
                .put("asynchronous", new JsonArray(data.names().nameOf(progress.missing())));
    }
}
