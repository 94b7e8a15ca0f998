package io.trivet.http.server;

import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import java.util.List;

/** The conventions in which the APIs of two ports differ. All checks and limits are the same on both. */
public interface Dialect {
    Dialect NATIVE = new Dialect() {};

    /** Returns the request's tokens, in the form of Authorization headers. */
    default List<String> authorization(MultiMap headers, RequestTarget target) {
        return headers.getAll(HttpHeaders.AUTHORIZATION);
    }

    default ApiResponse toResponse(ProblemException problem) {
        return problem.toResponse();
    }

    /** Whether the request may pass the {@link RequestQueue}. */
    default boolean isRenewal(Route route, ApiRequest request) {
        return request.isAboutLease();
    }

    default boolean isLongPoll(Route route, QueryParameters query) {
        return route.isLongPoll(query);
    }

    /** Returns the route's name in the metrics. */
    default String label(Route route) {
        return route.path().toString();
    }
}
