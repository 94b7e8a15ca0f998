package io.trivet.http.backend;

import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.routing.RequestTimeline.Phase;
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
    private static final int SHOWN_KEY_CHARS = 256;

    /** @param largeBytes the size of the key's values in this request, or 0 if they are small */
    public record Key(String name, boolean isPrefix, long largeBytes) {}

    /** Only authenticated requests have these details. The response was ready at {@code readyNanos}. */
    public record Timing(String method, MultiMap headers, long startNanos, long readyNanos, RequestTimeline timeline) {}

    public String firstKey() {
        String key = keys.isEmpty() ? "" : keys.get(0).name();
        return key.length() > SHOWN_KEY_CHARS ? key.substring(0, SHOWN_KEY_CHARS) + "..." : key;
    }

    /** Leaves out the time in which a long poll only waited for a change. Phases can overlap. */
    public long busyMicros() {
        if (!isLongPoll) {
            return micros;
        }
        // A request for a lock waits at the leader, so its phases include that wait.
        RequestTimeline work = isRead && timing.isPresent() ? timing.get().timeline() : RequestTimeline.NONE;
        long phaseNanos = work.longestFirst().stream().mapToLong(Phase::nanos).sum();
        return Math.min(micros, phaseNanos / 1_000);
    }
}
