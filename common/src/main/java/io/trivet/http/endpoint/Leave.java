package io.trivet.http.endpoint;

import io.trivet.http.backend.AdminClient;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.trivet.http.service.Durations;
import io.vertx.core.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** {@code POST /v1/leave}: the asked process itself makes ready to be ended, so that nobody notices when it is. */
public final class Leave implements Route.Endpoint {
    private final AdminClient commands;
    private final long usualTimeout;

    public Leave(AdminClient commands, long usualTimeout) {
        this.commands = commands;
        this.usualTimeout = usualTimeout;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        return commands.leave()
                .timeout(Durations.timeoutMillis(call.query(), usualTimeout), TimeUnit.MILLISECONDS)
                .map(ready -> ApiResponse.of(204))
                .recover(failure -> AdminEndpoints.refused(
                        failure instanceof TimeoutException
                                ? new AdminClient.OutcomeUnknownException(
                                        "This process is still handing over what it leads.")
                                : failure));
    }
}
