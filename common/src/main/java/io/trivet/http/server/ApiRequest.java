package io.trivet.http.server;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Optional;

/**
 * A request whose body has been read completely.
 *
 * @param pathVariable the part of the path that matched the route's variable, not yet decoded
 * @param authenticated empty only for routes that need no credentials
 * @param audit empty if the audit log is off
 * @param ticket accounts for the memory that the request holds
 * @param disconnected completes if the client disconnects early; present only for long polls
 */
public record ApiRequest(
        MultiMap headers,
        String pathVariable,
        QueryParameters query,
        byte[] body,
        Optional<Caller> authenticated,
        Optional<RequestAudit> audit,
        RequestLimiter.Ticket ticket,
        Optional<Future<Void>> disconnected) {
    public ApiRequest withPathVariable(String variable) {
        return new ApiRequest(headers, variable, query, body, authenticated, audit, ticket, disconnected);
    }

    public Caller caller() {
        return authenticated.orElseThrow(() -> new IllegalStateException("a public route has no caller"));
    }

    /** Returns a header that must not be repeated. */
    public Optional<String> header(CharSequence name) {
        List<String> values = headers.getAll(name);
        if (values.size() > 1) {
            throw new ProblemException(ProblemType.MALFORMED_HEADER, "The header " + name + " must appear only once.");
        }
        return values.isEmpty() ? Optional.empty() : Optional.of(values.get(0));
    }

    /** Returns a header that may be repeated, with its values joined by commas. */
    public Optional<String> listHeader(CharSequence name) {
        List<String> values = headers.getAll(name);
        return values.isEmpty() ? Optional.empty() : Optional.of(String.join(",", values));
    }
}
