package io.trivet.http.endpoint;

import static io.trivet.http.server.ProblemException.malformedParameter;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.routing.UnavailableException;
import io.trivet.http.backend.AdminClient;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.ClusterLookup;
import io.trivet.http.service.RequestFieldParser;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Serves the admin commands drain, undrain, remove, rebalance, finalize and leave. */
public final class AdminEndpoints {
    private final AdminClient admin;
    private final ClusterInfo cluster;
    private final RebalanceEstimator estimator;
    private final long defaultTimeoutMillis;

    public AdminEndpoints(Backend backend, RebalanceEstimator estimator, long defaultTimeoutMillis) {
        this.admin = backend.admin();
        this.cluster = backend.cluster();
        this.estimator = estimator;
        this.defaultTimeoutMillis = defaultTimeoutMillis;
    }

    public Future<ApiResponse> drain(ApiRequest request) {
        return executeInOrder(new AdminCommand.Drain(worker(request)), request);
    }

    public Future<ApiResponse> undrain(ApiRequest request) {
        return executeInOrder(new AdminCommand.Undrain(worker(request)), request);
    }

    public Future<ApiResponse> remove(ApiRequest request) {
        return executeInOrder(new AdminCommand.Remove(worker(request)), request);
    }

    public Future<ApiResponse> rebalance(ApiRequest request) {
        return execute(new AdminCommand.Rebalance(), request);
    }

    public Future<ApiResponse> finalizeUpgrade(ApiRequest request) {
        return execute(new AdminCommand.FinalizeUpgrade(), request);
    }

    /** Prepares this node for shutdown. Unlike the other commands, it does not go to the active controller. */
    public Future<ApiResponse> leave(ApiRequest request) {
        // Leaving cannot be undone, so an invalid timeout must be rejected first.
        long timeoutMillis = timeoutMillis(request);
        return admin.leave()
                .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                .map(ready -> ApiResponse.of(204))
                .recover(failure -> Future.failedFuture(
                        failure instanceof TimeoutException
                                ? outcomeUnknown("This node is still handing over the partitions that it leads.")
                                : toProblem(failure)));
    }

    Future<ApiResponse> executeInOrder(AdminCommand.Ordered command, ApiRequest request) {
        Optional<Long> seen = request.query().get("map_version").map(AdminEndpoints::parseMapVersion);
        return execute(seen.isPresent() ? new AdminCommand.Conditional(command, seen.get()) : command, request);
    }

    private static long parseMapVersion(String text) {
        if (!text.matches("[0-9]{1,18}")) {
            throw malformedParameter("'map_version' must be the integer that /v1/cluster shows.");
        }
        return Long.parseLong(text);
    }

    Future<ApiResponse> execute(AdminCommand command, ApiRequest request) {
        return admin.execute(command, timeoutMillis(request))
                .map(this::accepted)
                .recover(failure -> Future.failedFuture(toProblem(failure)));
    }

    private int worker(ApiRequest request) {
        ClusterLookup.requireMap(cluster);
        return ClusterLookup.requireWorker(cluster, ClusterLookup.nameFromPath(request.pathVariable()));
    }

    long timeoutMillis(ApiRequest request) {
        return RequestFieldParser.timeoutMillis(request.query(), defaultTimeoutMillis);
    }

    private ApiResponse accepted(long mapVersion) {
        JsonObject json =
                new JsonObject().put("map_version", mapVersion).put("progress", estimator.toJson(cluster.progress()));
        return ApiResponse.json(202, json).withHeader(HttpHeaders.LOCATION, "/v1/cluster");
    }

    static Throwable toProblem(Throwable failure) {
        return switch (failure) {
            case AdminCommand.RefusedException _ ->
                new ProblemException(ProblemType.COMMAND_REFUSED, failure.getMessage());
            case AdminCommand.OutdatedException outdated -> {
                String detail = outdated.getMessage() + " Nothing was changed. If you still want the command, repeat it"
                        + " with map_version=" + outdated.mapVersion() + ".";
                yield new ProblemException(ProblemType.COMMAND_OUTDATED, detail)
                        .withField("map_version", outdated.mapVersion());
            }
            case UnavailableException _ ->
                new ProblemException(ProblemType.UNAVAILABLE, failure.getMessage() + " Nothing was changed.");
            case AdminClient.OutcomeUnknownException _ -> outcomeUnknown(failure.getMessage());
            default -> failure;
        };
    }

    private static ProblemException outcomeUnknown(String reason) {
        return new ProblemException(
                ProblemType.OUTCOME_UNKNOWN,
                reason + " The command is safe to repeat. See /v1/cluster for its progress.");
    }
}
