package io.trivet.rest.batch;

import io.trivet.rest.data.DataPlane;
import io.trivet.rest.data.Fields;
import io.trivet.rest.http.Admission;
import io.trivet.rest.http.Call;
import io.trivet.rest.http.Endpoint;
import io.trivet.rest.http.ProblemType;
import io.trivet.rest.http.Refusal;
import io.trivet.rest.http.Response;
import io.trivet.rest.json.ContentParser;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The endpoint: reads the batch, has it run, and answers every operation by itself. */
public final class Batch implements Endpoint {
    /** Fields that would be a promise not kept, if they were not noticed; and where what they say belongs. */
    private static final Map<CharSequence, String> MEANT_FOR_ONE = Map.of(
            Fields.IDEMPOTENCY_KEY,
            "id",
            HttpHeaders.IF_MATCH,
            "if_match",
            "If-Unmodified-Since",
            "if_match",
            HttpHeaders.IF_NONE_MATCH,
            "if_none_match");

    private final DataPlane data;
    private final ContentParser parser;

    public Batch(DataPlane data, ContentParser parser) {
        this.parser = parser;
        this.data = data;
    }

    @Override
    public Future<Response> serve(Call call) {
        MEANT_FOR_ONE.forEach((field, member) -> {
            if (call.list(field).isPresent()) {
                throw new Refusal(
                        ProblemType.MALFORMED_HEADER,
                        field + " goes with a single operation. In a batch each has its own, as the member '" + member
                                + "'. Nothing of the batch was done.");
            }
        });
        int mostValueBytes = data.settings().sizes().value();
        BatchPace pace = new BatchPace(data.timeout(call), () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        // The run must not refer to the call: the parsed values take the place of its content in memory.
        Admission.Ticket ticket = call.ticket();
        return parser.parse(call.content(), content -> BatchReader.read(content, mostValueBytes))
                .compose(items -> new BatchRun(data, items, pace, ticket).begin());
    }
}
