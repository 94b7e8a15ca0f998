package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.service.Durations;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.MediaType;
import io.trivet.http.service.RequestFields;
import io.vertx.core.Future;

/** {@code PUT /v1/kv/{key}}: stores the content as it comes, with its type. */
public final class PutKey implements Route.Endpoint {
    private final KeyValueService data;
    private final AllReplicas allReplicas;

    public PutKey(KeyValueService data, AllReplicas allReplicas) {
        this.data = data;
        this.allReplicas = allReplicas;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        Bytes key = RequestFields.keyFromPath(call.pathVariable());
        long ttl = Durations.ttlMillis(call.query()).orElse(Operation.Action.NO_TTL);
        Operation.Action put = new Operation.Action.Put(Bytes.of(call.body()), MediaType.mediaType(call), ttl);
        return allReplicas
                .write(key, put, call)
                .map(done -> done.mark(ApiResponse.of(done.written().created() ? 201 : 200)));
    }
}
