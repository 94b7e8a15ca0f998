package io.trivet.http.server;

import io.vertx.core.MultiMap;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The conventions in which the APIs of two ports differ. All checks and limits are the same on both.
 *
 * @param labelPrefix starts the name of each route in the metrics
 * @param token finds a token that takes the place of the Authorization header
 */
public record Dialect(
        String labelPrefix,
        String longPollParameter,
        BiFunction<MultiMap, RequestTarget, Optional<String>> token,
        Function<ProblemException, ApiResponse> errorResponse) {
    public static final Dialect NATIVE =
            new Dialect("", Route.WAIT, (headers, target) -> Optional.empty(), ProblemException::toResponse);
}
