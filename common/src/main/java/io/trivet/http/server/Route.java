package io.trivet.http.server;

import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.Optional;
import java.util.Set;

/**
 * One line of the table of routes.
 *
 * @param parameters the query parameters that it knows; any other is refused
 * @param waitParameter the parameter, if any, of calls that may wait for long: they take up no place among those under way
 * @param maxBodyBytes how many bytes of content it takes
 */
public record Route(
        HttpMethod method,
        PathPattern path,
        Kind kind,
        Set<String> parameters,
        Optional<String> waitParameter,
        int maxBodyBytes,
        Endpoint endpoint) {

    /** What a call costs, and who may make it. */
    public enum Kind {
        /** Reads or writes keys, and is refused when there is too much to do. */
        DATA,
        /** An operator's order, which has to get through just when there is too much to do. */
        ADMIN,
        /** Answered at once from memory, so that one can see what is going on when there is too much to do. */
        STATUS,
        /** A view that needs no token. */
        PUBLIC
    }

    public static Route of(HttpMethod method, String path, Kind kind, Endpoint endpoint) {
        return new Route(method, new PathPattern(path), kind, Set.of(), Optional.empty(), 0, endpoint);
    }

    public Route withParameters(String... names) {
        return new Route(method, path, kind, Set.of(names), waitParameter, maxBodyBytes, endpoint);
    }

    public Route withBodyLimit(int limit) {
        return new Route(method, path, kind, parameters, waitParameter, limit, endpoint);
    }

    public Route withWaitParameter(String parameter) {
        return new Route(method, path, kind, parameters, Optional.of(parameter), maxBodyBytes, endpoint);
    }

    /** Whether it may wait for long, and so takes up no place among the requests under way. */
    boolean isLongPoll(QueryParameters query) {
        return waitParameter.filter(query::has).isPresent();
    }

    /** Serves one route. */
    @FunctionalInterface
    public interface Endpoint {
        /** Throws, or fails with, a {@link ProblemException}; whatever else comes is a mistake in the server. */
        Future<ApiResponse> serve(ApiRequest call);
    }

    /**
     * A path as the documentation has it. {@code {key}} at the end stands for all the rest, slashes and dots included; any
     * other variable stands for one segment.
     */
    public static final class PathPattern {
        private final String text;
        private final String prefix;
        private final String suffix;
        private final boolean hasVariable;
        private final boolean allowsSlashes;

        public PathPattern(String text) {
            int open = text.indexOf('{');
            int close = text.indexOf('}');
            this.text = text;
            this.hasVariable = open >= 0;
            this.prefix = hasVariable ? text.substring(0, open) : text;
            this.suffix = hasVariable ? text.substring(close + 1) : "";
            this.allowsSlashes = text.endsWith("{key}");
        }

        /** What the variable stands for, not decoded; empty text when there is none; empty when the path is another. */
        Optional<String> match(String path) {
            if (!hasVariable) {
                return path.equals(text) ? Optional.of("") : Optional.empty();
            }
            int end = path.length() - suffix.length();
            if (end < prefix.length() || !path.startsWith(prefix) || !path.endsWith(suffix)) {
                return Optional.empty();
            }
            String value = path.substring(prefix.length(), end);
            boolean fits = allowsSlashes || !value.isEmpty() && value.indexOf('/') < 0;
            return fits ? Optional.of(value) : Optional.empty();
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
