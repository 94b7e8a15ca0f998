package io.trivet.consul;

import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Dialect;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.RequestTarget;
import io.trivet.http.server.Route;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.Json;
import java.util.List;
import java.util.stream.Stream;

/** The tokens, errors and headers that Consul's clients expect. */
final class ConsulDialect implements Dialect {
    private static final String STATUS = "status";

    static ApiResponse json(int status, Object body) {
        return ApiResponse.of(status)
                .body(ApiResponse.JSON, Json.encodeToBuffer(body).getBytes());
    }

    static ApiResponse withIndex(ApiResponse response, long index) {
        return response.withHeader("X-Consul-Index", Long.toString(index))
                .withHeader("X-Consul-KnownLeader", "true")
                .withHeader("X-Consul-LastContact", "0");
    }

    /** Clients recognize some of their own mistakes only by the status 500 and the first words. */
    static ProblemException as500(ProblemType type, String detail) {
        return new ProblemException(type, detail).withField(STATUS, 500);
    }

    @Override
    public List<String> authorization(MultiMap headers, RequestTarget target) {
        return Stream.concat(
                        QueryParameters.parse(target.query()).get("token").stream(),
                        headers.getAll("X-Consul-Token").stream())
                .filter(token -> !token.isEmpty())
                .findFirst()
                .map(token -> List.of("Bearer " + token))
                .orElseGet(() -> Dialect.super.authorization(headers, target));
    }

    @Override
    public ApiResponse toResponse(ProblemException problem) {
        String detail = problem.getMessage();
        return switch (problem.type()) {
            case UNAUTHENTICATED -> ApiResponse.text(403, detail);
            case METHOD_NOT_ALLOWED ->
                ApiResponse.text(405, detail)
                        .withHeader(
                                HttpHeaders.ALLOW,
                                problem.header(HttpHeaders.ALLOW).orElseThrow());
            // OpenTofu splits its state after these words.
            case CONTENT_TOO_LARGE -> ApiResponse.text(413, "The request is too large. " + detail);
            // Patroni retries only this status.
            case OVERLOADED, UNAVAILABLE, UPGRADE_NOT_FINALIZED -> ApiResponse.text(500, detail);
            case OUTCOME_UNKNOWN ->
                ApiResponse.text(500, "Outcome unknown: the write may or may not take effect. Read the data.");
            case INTERNAL_ERROR ->
                ApiResponse.text(500, "Outcome unknown after an internal error. See this node's log.");
            case NO_SUCH_PATH ->
                ApiResponse.text(
                        501,
                        "Trivet serves only the keys, sessions and transactions of Consul's API."
                                + " Turn off service discovery and registration in your program.");
            default -> ApiResponse.text(problem.toJson().getInteger(STATUS), detail);
        };
    }

    @Override
    public boolean isRenewal(Route route, ApiRequest request) {
        return route.path().toString().equals(ConsulApi.RENEW);
    }

    @Override
    public boolean isLongPoll(Route route, QueryParameters query) {
        return query.has("index");
    }

    @Override
    public String label(Route route) {
        return "consul:" + route.path();
    }
}
