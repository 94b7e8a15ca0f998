package io.trivet.http.endpoint;

import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.service.RequestFields;
import io.vertx.core.Future;
import java.util.Set;

/**
 * {@code POST /v1/kv/{name}/increment?by=n}: the short form, for keys without a slash. Where the query says what to do,
 * {@code /increment} is the end of a key.
 */
public final class IncrementKey implements Route.Endpoint {
    private static final Set<String> PARAMETERS = Set.of("by", "acks", "timeout");

    private final KeyEndpoints post;
    private final Counting counting;

    public IncrementKey(KeyEndpoints post, Counting counting) {
        this.post = post;
        this.counting = counting;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        if (KeyEndpoints.isMeant(call.query())) {
            String whole = call.pathVariable() + "/increment";
            return post.serve(new ApiRequest(
                    call.headers(), whole, call.query(), call.body(), call.ticket(), call.disconnected()));
        }
        call.query().allowOnly(PARAMETERS);
        return counting.count(
                RequestFields.keyFromPath(call.pathVariable()), call.query().get("by"), call);
    }
}
