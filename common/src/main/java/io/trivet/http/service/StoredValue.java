package io.trivet.http.service;

import io.trivet.core.data.KeyState;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.VectorClock;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.HttpDate;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A key that was read, and is there.
 *
 * @param content the same as the state's
 * @param replica the name of the worker that answered
 * @param id of the operation, where one was needed
 */
public record StoredValue(
        KeyState state,
        KeyState.Content.Value content,
        String replica,
        Consistency consistency,
        Optional<OperationId> id) {

    /**
     * The value as it was stored, under a condition. If-Match is looked at first (RFC 9110, section 13.2.2); only
     * If-None-Match makes a 304 of it.
     */
    public ApiResponse toResponse(Precondition condition, long wallClock) {
        if (condition.check(state).isEmpty()) {
            return addHeadersWithEtag(
                    ApiResponse.of(200)
                            .body(content.mediaType(), content.bytes().array()),
                    wallClock);
        }
        Precondition ifMatchOnly =
                new Precondition(condition.ifMatch(), Precondition.Match.NOT_GIVEN, Precondition.ANY_VERSION);
        if (ifMatchOnly.check(state).isEmpty()) {
            return addHeadersWithEtag(ApiResponse.of(304), wallClock);
        }
        throw ifMatchFailed();
    }

    /** Says as much of what was found as an answer with the value would. */
    private ProblemException ifMatchFailed() {
        ProblemException refusal = new ProblemException(
                        ProblemType.PRECONDITION_FAILED, "If-Match does not hold: the value is another one by now.")
                .withHeader(HttpHeaders.ETAG, EntityTags.format(state.etag()))
                .withHeader(ApiHeaders.VERSION, Long.toString(state.version()))
                .withHeader(ApiHeaders.REPLICA, replica)
                .withHeader(ApiHeaders.CONSISTENCY, consistency.text());
        return id.map(operation -> refusal.withHeader(ApiHeaders.OPERATION, operation.toString()))
                .orElse(refusal);
    }

    private ApiResponse addHeadersWithEtag(ApiResponse response, long wallClock) {
        return addHeaders(response)
                .withHeader(HttpHeaders.ETAG, EntityTags.format(state.etag()))
                // A validator must not lie in the future (RFC 9110, section 8.8.2.1), whatever the leader's clock says.
                .withHeader(HttpHeaders.LAST_MODIFIED, HttpDate.format(Math.min(state.writtenAt(), wallClock)));
    }

    /** Tells in header fields what was read. */
    public ApiResponse addHeaders(ApiResponse response) {
        id.ifPresent(operation -> response.withHeader(ApiHeaders.OPERATION, operation.toString()));
        response.withHeader(ApiHeaders.VERSION, Long.toString(state.version()))
                .withHeader(ApiHeaders.CLOCK, clockText())
                .withHeader(ApiHeaders.REPLICA, replica)
                .withHeader(ApiHeaders.CONSISTENCY, consistency.text());
        expiry().ifPresent(instant -> response.withHeader(ApiHeaders.EXPIRES_AT, instant));
        return response;
    }

    /** When it will be gone, if ever. */
    public Optional<String> expiry() {
        return state.expiresAt() == KeyState.NEVER
                ? Optional.empty()
                : Optional.of(Instant.ofEpochMilli(state.expiresAt()).toString());
    }

    /** As long as there is one site only, the JSON is not worth the way through a generator. */
    private String clockText() {
        VectorClock clock = state.clock();
        boolean local = clock.counts().size() == 1 && clock.count(VectorClock.LOCAL) > 0;
        return local ? "{\"" + VectorClock.LOCAL + "\":" + clock.count(VectorClock.LOCAL) + "}" : clock().encode();
    }

    public JsonObject clock() {
        JsonObject clock = new JsonObject();
        new TreeMap<>(state.clock().counts()).forEach(clock::put);
        return clock;
    }

    /** What a read promises. */
    public enum Consistency {
        /** It sees every write that was answered before it was sent. */
        LINEARIZABLE,
        /** It sees at least what its client has seen. The leader answers these, too, so they see more than they must. */
        SESSION,
        /** It sees what one worker happens to store. */
        LOCAL;

        static Consistency of(String text) {
            return switch (text) {
                case "linearizable" -> LINEARIZABLE;
                case "session", "causal" -> SESSION;
                case "local" -> LOCAL;
                default ->
                    throw new ProblemException(
                            ProblemType.MALFORMED_PARAMETER, "'consistency' is linearizable, session or local.");
            };
        }

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
