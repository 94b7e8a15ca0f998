package io.trivet.http.backend;

import java.util.List;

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
        long micros) {
    /** @param largeBytes the size of the key's values in this request, or 0 if they are small */
    public record Key(String name, boolean isPrefix, long largeBytes) {}
}
