package io.trivet.rest.http;

import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Optional;

/**
 * A request that has been read whole.
 *
 * @param variable what the path's variable stands for, not decoded
 * @param ticket counts the memory that the request holds
 * @param gone when the client is, before it was answered; only where answers are held back
 */
public record Call(
        MultiMap headers,
        String variable,
        Query query,
        byte[] content,
        Admission.Ticket ticket,
        Optional<Future<Void>> gone) {
    /** The value of a field that may come only once. */
    public Optional<String> header(CharSequence name) {
        List<String> values = headers.getAll(name);
        if (values.size() > 1) {
            throw new Refusal(ProblemType.MALFORMED_HEADER, "The field " + name + " is given twice: give it once.");
        }
        return values.isEmpty() ? Optional.empty() : Optional.of(values.get(0));
    }

    /** The value of a field that is a list, and may come in several parts. */
    public Optional<String> list(CharSequence name) {
        List<String> values = headers.getAll(name);
        return values.isEmpty() ? Optional.empty() : Optional.of(String.join(",", values));
    }
}
