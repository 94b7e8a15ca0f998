package io.trivet.http.server;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Optional;

/**
 * A request that has been read whole.
 *
 * @param pathVariable what the path's variable stands for, not decoded
 * @param ticket counts the memory that the request holds
 * @param disconnected when the client is, before it was answered; only where answers are held back
 */
public record ApiRequest(
        MultiMap headers,
        String pathVariable,
        QueryParameters query,
        byte[] body,
        RequestLimiter.Ticket ticket,
        Optional<Future<Void>> disconnected) {
    /** The value of a field that may come only once. */
    public Optional<String> header(CharSequence name) {
        List<String> values = headers.getAll(name);
        if (values.size() > 1) {
            throw new ProblemException(
                    ProblemType.MALFORMED_HEADER, "The field " + name + " is given twice: give it once.");
        }
        return values.isEmpty() ? Optional.empty() : Optional.of(values.get(0));
    }

    /** The value of a field that is a list, and may come in several parts. */
    public Optional<String> listHeader(CharSequence name) {
        List<String> values = headers.getAll(name);
        return values.isEmpty() ? Optional.empty() : Optional.of(String.join(",", values));
    }
}
