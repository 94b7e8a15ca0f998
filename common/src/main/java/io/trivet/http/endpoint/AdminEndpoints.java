package io.trivet.http.endpoint;

import io.trivet.core.planning.AdminCommand;
import io.trivet.http.backend.AdminClient;
import io.trivet.http.backend.UnavailableException;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.Durations;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;

/** Gives an order, and says what became of it: accepted, refused, not taken, or nobody knows. */
public final class AdminEndpoints {
    private static final String WHERE_TO_LOOK = "/v1/cluster";

    private final AdminClient commands;
    private final ProgressJson progress;
    private final long usualTimeout;

    public AdminEndpoints(AdminClient commands, ProgressJson progress, long usualTimeout) {
        this.commands = commands;
        this.progress = progress;
        this.usualTimeout = usualTimeout;
    }

    Future<ApiResponse> give(AdminCommand order, ApiRequest call) {
        long timeout = Durations.timeoutMillis(call.query(), usualTimeout);
        return commands.execute(order, timeout).map(this::accepted).recover(AdminEndpoints::refused);
    }

    private ApiResponse accepted(long version) {
        return ApiResponse.json(
                        202, new JsonObject().put("map_version", version).put("progress", progress.now()))
                .withHeader(HttpHeaders.LOCATION, WHERE_TO_LOOK);
    }

    static Future<ApiResponse> refused(Throwable failure) {
        if (failure instanceof AdminCommand.RefusedException why) {
            return refuse(ProblemType.COMMAND_REFUSED, why.getMessage());
        }
        if (failure instanceof UnavailableException why) {
            return refuse(ProblemType.UNAVAILABLE, why.getMessage() + " Nothing was changed.");
        }
        if (failure instanceof AdminClient.OutcomeUnknownException why) {
            return refuse(
                    ProblemType.OUTCOME_UNKNOWN,
                    why.getMessage() + " To give the order again does no harm; " + WHERE_TO_LOOK
                            + " shows what is being done.");
        }
        return Future.failedFuture(failure);
    }

    private static Future<ApiResponse> refuse(ProblemType type, String sentence) {
        return Future.failedFuture(new ProblemException(type, sentence));
    }
}
