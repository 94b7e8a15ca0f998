package io.trivet.consul;

import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Dialect;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.server.RequestTarget;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.Json;
import java.util.Optional;
import java.util.stream.Stream;

/** The tokens, errors and headers that Consul's clients expect. */
final class ConsulDialect {
    static final Dialect DIALECT = new Dialect("consul:", "index", ConsulDialect::token, ConsulDialect::toResponse);

    private ConsulDialect() {}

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
        return new ProblemException(type, detail).withField("status", 500);
    }

    private static Optional<String> token(MultiMap headers, RequestTarget target) {
        Optional<String> inQuery = QueryParameters.parse(target.query()).get("token");
        return Stream.concat(inQuery.stream(), headers.getAll("X-Consul-Token").stream())
                .filter(token -> !token.isEmpty())
                .map(token -> token.replaceAll("[\\p{Cntrl}[^\\x00-\\xFF]]", "?")) // A header cannot hold these.
                .findFirst();
    }

    private static ApiResponse toResponse(ProblemException problem) {
        String detail = problem.getMessage();
        ApiResponse response = switch (problem.type()) {
            case UNAUTHENTICATED -> ApiResponse.text(403, detail);
            // OpenTofu splits its state after these words.
            case CONTENT_TOO_LARGE -> ApiResponse.text(413, "The request is too large. " + detail);
            // Patroni retries only this status.
            case OVERLOADED, UNAVAILABLE, UPGRADE_NOT_FINALIZED -> ApiResponse.text(500, detail);
            case OUTCOME_UNKNOWN -> ApiResponse.text(500, "Outcome unknown: the write may take effect. Read the data.");
            case INTERNAL_ERROR -> ApiResponse.text(500, "Outcome unknown after an internal error. See the log.");
            case NO_SUCH_PATH ->
                ApiResponse.text(
                        501,
                        "This port serves only Consul's keys, sessions and transactions."
                                + " Turn off service discovery. For Trivet's own API, use HTTP_PORT.");
            default -> ApiResponse.text(problem.toJson().getInteger("status"), detail);
        };
        problem.header(HttpHeaders.ALLOW).ifPresent(methods -> response.withHeader(HttpHeaders.ALLOW, methods));
        return response;
    }
}
