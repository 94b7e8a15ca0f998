package io.trivet.http.service;

import static io.trivet.http.server.ProblemException.malformedParameter;

import io.trivet.core.data.KeyState;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.HttpDate;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import java.util.Locale;
import java.util.Optional;

/**
 * The result of reading a key that exists.
 *
 * @param content the content of {@code state}
 * @param replica the name of the worker that answered
 * @param id the idempotency key of the read; empty for a local read
 */
public record ReadResponse(
        KeyState state,
        KeyState.Content.Value content,
        String replica,
        Consistency consistency,
        Optional<OperationId> id) {

    /**
     * Returns the value, or 304 if only If-None-Match fails. A failed If-Match takes precedence and throws a 412 (RFC
     * 9110, section 13.2.2).
     */
    public ApiResponse toResponse(Precondition condition, long wallClock) {
        return respond(
                condition,
                ApiResponse.of(200).body(content.mediaType(), content.bytes().array()),
                wallClock);
    }

    /** Like {@link #toResponse}, but lists all versions of a conflict between linked sites. */
    public ApiResponse toVersionsResponse(Precondition condition, long wallClock) {
        JsonObject json = JsonObject.of(
                "etag", EntityTags.format(state.etag()), "clock", clock(), "versions", VersionsJson.toJson(state));
        return respond(condition, ApiResponse.json(200, json), wallClock);
    }

    private ApiResponse respond(Precondition condition, ApiResponse found, long wallClock) {
        if (condition.check(state).isEmpty()) {
            return addHeadersWithEtag(found, wallClock);
        }
        Precondition ifMatchOnly =
                new Precondition(condition.ifMatch(), Precondition.Match.NOT_GIVEN, Precondition.ANY_VERSION);
        if (ifMatchOnly.check(state).isEmpty()) {
            return addHeadersWithEtag(ApiResponse.of(304), wallClock);
        }
        throw ifMatchFailed();
    }

    private ProblemException ifMatchFailed() {
        ProblemException problem = new ProblemException(
                        ProblemType.PRECONDITION_FAILED,
                        "The If-Match condition does not hold: the key has a different ETag.")
                .withHeader(HttpHeaders.ETAG, EntityTags.format(state.etag()))
                .withHeader(ApiHeaders.VERSION, Long.toString(state.version()))
                .withHeader(ApiHeaders.REPLICA, replica)
                .withHeader(ApiHeaders.CONSISTENCY, consistency.text());
        return id.map(operation -> problem.withHeader(ApiHeaders.OPERATION, operation.toString()))
                .orElse(problem);
    }

    private ApiResponse addHeadersWithEtag(ApiResponse response, long wallClock) {
        return addHeaders(response)
                .withHeader(HttpHeaders.ETAG, EntityTags.format(state.etag()))
                // The leader's clock may be ahead, but Last-Modified must not be in the future.
                .withHeader(HttpHeaders.LAST_MODIFIED, HttpDate.format(Math.min(state.writtenAt(), wallClock)));
    }

    public ApiResponse addHeaders(ApiResponse response) {
        id.ifPresent(operation -> response.withHeader(ApiHeaders.OPERATION, operation.toString()));
        response.withHeader(ApiHeaders.VERSION, Long.toString(state.version()))
                .withHeader(ApiHeaders.FENCING_NUMBER, Long.toString(state.fencingNumber()))
                .withHeader(ApiHeaders.MODIFIED_AT, ResultJson.instant(state.writtenAt()))
                .withHeader(ApiHeaders.REPLICA, replica)
                .withHeader(ApiHeaders.CONSISTENCY, consistency.text());
        VersionsJson.addHeaders(response, state);
        if (state.expiresAt() != KeyState.NEVER) {
            response.withHeader(ApiHeaders.EXPIRES_AT, ResultJson.instant(state.expiresAt()));
        }
        return response;
    }

    public JsonObject clock() {
        return VersionsJson.clock(state);
    }

    /** The guarantee of a read. */
    public enum Consistency {
        /** Sees every write that was acknowledged before the read started. */
        LINEARIZABLE,
        /** Never returns an older value than the client has seen. Served by the leader, like a linearizable read. */
        SESSION,
        /** Returns the row that one worker stores, which may be stale or uncommitted. */
        LOCAL;

        private final String text = name().toLowerCase(Locale.ROOT);

        static Consistency of(String text) {
            return switch (text) {
                case "linearizable" -> LINEARIZABLE;
                case "session", "causal" -> SESSION;
                case "local" -> LOCAL;
                default -> throw malformedParameter("'consistency' must be linearizable, session, causal or local.");
            };
        }

        public String text() {
            return text;
        }
    }
}
