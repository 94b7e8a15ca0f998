package io.trivet.http.endpoint;

import io.trivet.core.data.Operation;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.Route;
import io.trivet.http.service.Durations;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.RequestFields;
import io.vertx.core.Future;
import java.util.Set;

/**
 * {@code POST /v1/kv/{key}}: counts up with {@code ?increment=n}, or gives more time to live with {@code ?touch&ttl=}.
 */
public final class KeyEndpoints implements Route.Endpoint {
    private static final String INCREMENT = "increment";
    private static final String TOUCH = "touch";
    private static final Set<String> OF_TOUCH = Set.of(TOUCH, "ttl", "timeout");
    private static final Set<String> OF_INCREMENT = Set.of(INCREMENT, "acks", "timeout");

    private final KeyValueService data;
    private final Counting counting;

    public KeyEndpoints(KeyValueService data, Counting counting) {
        this.data = data;
        this.counting = counting;
    }

    /** Whether the query says what to do with the key, so that all of the path is the key. */
    static boolean isMeant(QueryParameters query) {
        return query.has(INCREMENT) || query.has(TOUCH);
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        QueryParameters query = call.query();
        if (query.has(TOUCH)) {
            query.allowOnly(OF_TOUCH);
            return touch(call);
        }
        if (query.has(INCREMENT)) {
            query.allowOnly(OF_INCREMENT);
            return counting.count(RequestFields.keyFromPath(call.pathVariable()), query.get(INCREMENT), call);
        }
        throw new ProblemException(
                ProblemType.MALFORMED_PARAMETER,
                "A POST to a key says what to do: ?increment=1 to count, ?touch&ttl=60s to let it live longer. To"
                        + " store a value, PUT it.");
    }

    private Future<ApiResponse> touch(ApiRequest call) {
        long ttl = Durations.ttlMillis(call.query())
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MALFORMED_PARAMETER, "'touch' goes with the new time to live: ?touch&ttl=60s."));
        return data.write(RequestFields.keyFromPath(call.pathVariable()), new Operation.Action.Touch(ttl), call)
                .map(written -> written.addHeadersWithEtag(ApiResponse.of(200)));
    }
}
