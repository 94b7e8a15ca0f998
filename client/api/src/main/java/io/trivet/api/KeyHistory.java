package io.trivet.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The versions of a key, newest first. The history is {@code truncated} if older versions were dropped or erased. */
public record KeyHistory(Instant completeSince, boolean truncated, List<Version> versions) {

    /**
     * The state of the key after one change.
     *
     * @param change put, increment, touch, delete, expire or undo; "earlier" is the value from before the history began
     * @param entry empty if the key was absent; for a lock or above 32 KiB, {@link KeyValue#hasValue()} is false
     */
    public record Version(String change, Instant time, Optional<String> user, Optional<KeyValue> entry) {}
}
