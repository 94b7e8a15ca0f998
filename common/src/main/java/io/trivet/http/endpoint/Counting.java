package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import java.util.Optional;

/** Counts up, or down, and answers the new value. */
public final class Counting {
    private final AllReplicas allReplicas;

    public Counting(AllReplicas allReplicas) {
        this.allReplicas = allReplicas;
    }

    /** @param by one, if nothing is given */
    Future<ApiResponse> count(Bytes key, Optional<String> by, ApiRequest call) {
        Operation.Action increment = new Operation.Action.Increment(
                by.filter(text -> !text.isEmpty()).map(Counting::number).orElse(1L));
        return allReplicas.write(key, increment, call).map(done -> {
            String value = Long.toString(done.written().reply().counter());
            return done.mark(ApiResponse.text(done.written().created() ? 201 : 200, value));
        });
    }

    private static long number(String text) {
        try {
            // Java takes digits of any script.
            if (text.chars().allMatch(c -> c < 0x7F)) {
                return Long.parseLong(text);
            }
        } catch (NumberFormatException tooLarge) {
            throw refusal();
        }
        throw refusal();
    }

    private static ProblemException refusal() {
        return new ProblemException(
                ProblemType.MALFORMED_PARAMETER,
                "What is counted by is a decimal integer within 64 bits, such as 1 or -5.");
    }
}
