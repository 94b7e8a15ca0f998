package io.trivet.http.server;

import io.trivet.core.limit.LimitName;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An error that is sent to the client as {@code application/problem+json} (RFC 9457). It has no stack trace, so
 * rejecting a request is cheap.
 */
public final class ProblemException extends RuntimeException {
    private static final String RETRY_AFTER_SECONDS = "1";

    /** One instance for each limit, because an overloaded node has no time to encode the same text again. */
    private static final Map<LimitName, ProblemException> NODE_OVERLOADED = Stream.of(LimitName.values())
            .collect(Collectors.toUnmodifiableMap(
                    name -> name,
                    name -> overloaded(
                            name.label(),
                            "This node is overloaded. Nothing was changed. Retry in a second, or use another node.")));

    private final ProblemType type;
    private final List<ApiResponse.Header> headers;
    private final JsonObject fields;

    /** Kept for an exception that is sent many times. Threads that race here compute the same bytes. */
    private volatile byte[] body;

    private ProblemException(ProblemType type, String detail, List<ApiResponse.Header> headers, JsonObject fields) {
        super(detail, null, false, false);
        this.type = type;
        this.headers = headers;
        this.fields = fields;
    }

    /**
     * @param detail tells the client what failed, whether data changed and what to do next
     */
    public ProblemException(ProblemType type, String detail) {
        this(type, detail, List.of(), new JsonObject());
    }

    public static ProblemException malformedParameter(String detail) {
        return new ProblemException(ProblemType.MALFORMED_PARAMETER, detail);
    }

    /** @param limit the label of the limit that has refused the request */
    public static ProblemException overloaded(String limit, String detail) {
        return new ProblemException(ProblemType.OVERLOADED, "The limit '" + limit + "' is reached. " + detail)
                .withField("limit", limit);
    }

    public static ProblemException nodeOverloaded(LimitName limit) {
        return NODE_OVERLOADED.get(limit);
    }

    /** Returns a 503, which names a limit if the cause does. */
    public static ProblemException unavailable(Throwable cause, String detail) {
        return LimitName.causeOf(cause)
                .map(limit -> overloaded(limit.label(), detail))
                .orElseGet(() -> new ProblemException(ProblemType.UNAVAILABLE, detail));
    }

    public static boolean hasType(Throwable failure, ProblemType type) {
        return failure instanceof ProblemException problem && problem.type == type;
    }

    public ProblemType type() {
        return type;
    }

    public Optional<String> header(CharSequence name) {
        return headers.stream()
                .filter(header -> header.name().equals(name))
                .map(ApiResponse.Header::value)
                .findFirst();
    }

    public ProblemException withHeader(CharSequence name, String value) {
        List<ApiResponse.Header> more = new ArrayList<>(headers);
        more.add(new ApiResponse.Header(name, value));
        return new ProblemException(type, getMessage(), List.copyOf(more), fields);
    }

    /** Returns a copy with the same headers and fields. */
    public ProblemException as(ProblemType other, String detail) {
        return new ProblemException(other, detail, headers, fields);
    }

    /** Returns a copy with an additional field in the JSON body. */
    public ProblemException withField(String name, Object value) {
        return new ProblemException(type, getMessage(), headers, fields.copy().put(name, value));
    }

    public JsonObject toJson() {
        JsonObject problem = new JsonObject()
                .put("type", type.urn())
                .put("title", type.title())
                .put("status", type.status())
                .put("detail", getMessage());
        if (type.status() >= 500) {
            problem.put("outcome", type.isOutcomeUnknown() ? "unknown" : "not-done");
        }
        return problem.mergeIn(fields);
    }

    public ApiResponse toResponse() {
        if (body == null) {
            body = toJson().toBuffer().getBytes();
        }
        ApiResponse response = ApiResponse.of(type.status()).body("application/problem+json", body);
        headers.forEach(header -> response.withHeader(header.name(), header.value()));
        return type.status() == 503 ? response.withHeader(HttpHeaders.RETRY_AFTER, RETRY_AFTER_SECONDS) : response;
    }
}
