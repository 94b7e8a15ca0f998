package io.trivet.http.backend;

import io.trivet.core.routing.RequestTimeline;
import io.vertx.core.MultiMap;
import java.util.List;
import java.util.Optional;

/** A request for keys whose response has been sent. Its bytes are those of both bodies. */
public record FinishedRequest(
        String route,
        boolean isRead,
        boolean isLongPoll,
        int status,
        String user,
        String address,
        List<Key> keys,
        long bytes,
        long micros,
        Optional<Timing> timing) {
    /** @param largeBytes the size of the key's values in this request, or 0 if they are small */
    public record Key(String name, boolean isPrefix, long largeBytes) {}

    /** Only authenticated requests have these details. The response was ready at {@code readyNanos}. */
    public record Timing(String method, MultiMap headers, long startNanos, long readyNanos, RequestTimeline timeline) {}

    public String firstKey() {
        return keys.isEmpty() ? "" : keys.get(0).name();
    }
}
