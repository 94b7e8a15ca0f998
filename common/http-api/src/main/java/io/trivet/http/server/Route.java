package io.trivet.http.server;

import io.trivet.auth.Privilege;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Connects a method and a path to an endpoint.
 *
 * @param parameters the allowed query parameters
 * @param conditional whether the endpoint honours If-Match and If-None-Match
 */
public record Route(
        HttpMethod method,
        PathPattern path,
        Kind kind,
        Privilege privilege,
        Set<String> parameters,
        boolean conditional,
        Disconnects disconnects,
        int maxBodyBytes,
        Endpoint endpoint) {

    /** The query parameter that turns a request into a long poll. */
    public static final String WAIT = "wait";

    private static final CharSequence IF_UNMODIFIED_SINCE = HttpHeaders.createOptimized("If-Unmodified-Since");
    private static final Pattern WAIT_OR_ESCAPED_NAME = Pattern.compile("(?:^|&)(?:wait|[^&=%]*+%)");

    /** Says whether the endpoint learns that its client has left. Such a request cannot take the {@link FastPath}. */
    public enum Disconnects {
        IGNORED,
        NOTICED_WHILE_WAITING,
        NOTICED
    }

    /** Determines which limits apply. */
    public enum Kind {
        /** Reads or writes keys. Waits in the {@link RequestQueue} during overload. */
        DATA,
        /** Like {@link #DATA}, but may take the places that the queue reserves for renewals. */
        RENEWAL,
        /** An admin command. Exempt from the request limit, because it may be the cure for the overload. */
        ADMIN,
        /** Shows the state of the cluster. Exempt from the request limit. */
        STATUS
    }

    public static Route of(HttpMethod method, String path, Kind kind, Privilege privilege, Endpoint endpoint) {
        return new Route(
                method, new PathPattern(path), kind, privilege, Set.of(), false, Disconnects.IGNORED, 0, endpoint);
    }

    public Route withParameters(String... names) {
        return new Route(
                method, path, kind, privilege, Set.of(names), conditional, disconnects, maxBodyBytes, endpoint);
    }

    public Route withConditions() {
        return new Route(method, path, kind, privilege, parameters, true, disconnects, maxBodyBytes, endpoint);
    }

    public Route withBodyLimit(int limit) {
        return new Route(method, path, kind, privilege, parameters, conditional, disconnects, limit, endpoint);
    }

    public Route withDisconnects(Disconnects noticed) {
        return new Route(method, path, kind, privilege, parameters, conditional, noticed, maxBodyBytes, endpoint);
    }

    List<HttpMethod> methods() {
        return method.equals(HttpMethod.GET) ? List.of(method, HttpMethod.HEAD) : List.of(method);
    }

    /**
     * Refuses the conditions that the endpoint would ignore, which could cause a lost update. Browsers and caches add
     * If-None-Match and If-Modified-Since to a GET by themselves, and a full response is always right for those.
     */
    void checkConditions(MultiMap headers) {
        boolean ifMatch = headers.contains(HttpHeaders.IF_MATCH);
        if (!conditional
                && (ifMatch || !method.equals(HttpMethod.GET) && headers.contains(HttpHeaders.IF_NONE_MATCH))) {
            throw new ProblemException(
                    ProblemType.UNSUPPORTED_CONDITION,
                    "This endpoint does not support " + (ifMatch ? "If-Match" : "If-None-Match") + ". Nothing was"
                            + " changed. For several keys, put the conditions in the body of a transaction or batch.");
        }
        // RFC 9110 ignores this header next to If-Match.
        if (!ifMatch && headers.contains(IF_UNMODIFIED_SINCE)) {
            throw new ProblemException(
                    ProblemType.UNSUPPORTED_CONDITION,
                    "If-Unmodified-Since is not supported, because a key can change twice in a second."
                            + " Nothing was changed. Use If-Match with the key's ETag.");
        }
    }

    boolean accessesKeys() {
        return kind == Kind.DATA || kind == Kind.RENEWAL;
    }

    /** The endpoint of such a route must check the keys with the {@link Caller}. */
    boolean needsKeyCheck() {
        return accessesKeys() || privilege == Privilege.KEYS;
    }

    /** Returns the key or prefix in a request's URL, or "" if there is none. It validates nothing. */
    String keyNamedBy(String rawVariable, String rawQuery) {
        if (path.text.contains("{key}")) {
            return decodeIfValid(rawVariable);
        }
        try {
            QueryParameters query = QueryParameters.parse(rawQuery);
            return Stream.of("key", "prefix")
                    .filter(parameters::contains)
                    .flatMap(name -> query.get(name).stream())
                    .findFirst()
                    .orElse("");
        } catch (ProblemException malformed) {
            return "";
        }
    }

    static String decodeIfValid(String rawVariable) {
        return StrictDecoding.percentDecode(rawVariable)
                .flatMap(StrictDecoding::decodeUtf8)
                .orElse(rawVariable);
    }

    boolean mayNoticeDisconnect(String rawQuery) {
        return disconnects == Disconnects.NOTICED
                || disconnects == Disconnects.NOTICED_WHILE_WAITING && mayWait(rawQuery);
    }

    /** Decides without decoding the query. An escape in a name may hide the parameter, but one in a value cannot. */
    private static boolean mayWait(String rawQuery) {
        return (rawQuery.contains(WAIT) || rawQuery.contains("%"))
                && WAIT_OR_ESCAPED_NAME.matcher(rawQuery).find();
    }

    /** Serves one route. */
    @FunctionalInterface
    public interface Endpoint {
        /** Reports errors by throwing or failing with a {@link ProblemException}. Any other exception becomes a 500. */
        Future<ApiResponse> serve(ApiRequest request);
    }

    /**
     * A path with at most one variable. A trailing {@code {key}} or {@code {name}} matches the rest of the path,
     * including slashes. Any other variable matches one segment.
     */
    public static final class PathPattern {
        private final String text;
        private final String prefix;
        private final String suffix;
        private final Pattern regex;

        public PathPattern(String text) {
            int open = text.indexOf('{');
            this.text = text;
            this.prefix = open < 0 ? text : text.substring(0, open);
            this.suffix = open < 0 ? "" : text.substring(text.indexOf('}') + 1);
            String variable = open < 0 ? "" : text.endsWith("{key}") || text.endsWith("{name}") ? ".*" : "[^/]++";
            this.regex = Pattern.compile(Pattern.quote(prefix) + variable + Pattern.quote(suffix));
        }

        Pattern regex() {
            return regex;
        }

        /** Returns the raw value of the variable in a path that matches, or "" if the pattern has no variable. */
        String variableOf(String path) {
            return path.substring(prefix.length(), path.length() - suffix.length());
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
