package io.trivet.system.check;

import io.trivet.system.cluster.NodeUnderTest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks the responses for one key as they arrive. All reads and acknowledged writes must fit a single sequence of
 * versions. No response may be older than a version that any client knew before the request.
 */
public final class KeyVersionChecker {
    private final String key;
    private final boolean isCounter;
    private final Map<Long, String> values = new HashMap<>();
    private final Set<Long> acknowledged = new HashSet<>();
    private final Set<String> refused = new HashSet<>();
    private long newest;
    private int writesStarted;
    private int notDone;
    private int unknown;
    private long lastRead;
    private long lastWrite;

    /**
     * @param isCounter whether the key is only ever incremented by one, so that its value equals its version
     */
    public KeyVersionChecker(String key, boolean isCounter) {
        this.key = key;
        this.isCounter = isCounter;
    }

    public boolean isCounter() {
        return isCounter;
    }

    public String key() {
        return key;
    }

    /** Returns the highest version that any client has seen. */
    public long newest() {
        return newest;
    }

    /** Whether both a successful read and a successful write started after the given time. */
    public boolean servedSince(long nanos) {
        return lastRead - nanos > 0 && lastWrite - nanos > 0;
    }

    public void begin() {
        writesStarted++;
    }

    public void acknowledged(Seen seen) {
        checkConsistent(seen);
        if (seen.version <= seen.known) {
            throw new GuaranteeViolation(
                    "Key %s: a write through %s was acknowledged as version %d, but version %d was known before.",
                    key, seen.through, seen.version, seen.known);
        }
        if (!acknowledged.add(seen.version)) {
            throw new GuaranteeViolation(
                    "Key %s: two writes were both acknowledged as version %d, the second through %s.",
                    key, seen.version, seen.through);
        }
        lastWrite = Math.max(lastWrite, seen.began);
    }

    /** Records a write that must never be applied. The value is empty for an increment. */
    public void refused(String value) {
        notDone++;
        if (value.isEmpty()) {
            return;
        }
        refused.add(value);
        values.forEach((version, stored) -> {
            if (stored.equals(value)) {
                throw new GuaranteeViolation("Key %s: '%s' was refused, but is version %d.", key, value, version);
            }
        });
    }

    public void unknown() {
        unknown++;
    }

    /** Version 0 means that the key does not exist. */
    public void read(Seen seen) {
        if (seen.version < seen.known) {
            throw new GuaranteeViolation(
                    "Key %s: expected at least version %d, known before the read began; found version %d ('%s')"
                            + " through %s.",
                    key, seen.known, seen.version, seen.value, seen.through);
        }
        checkConsistent(seen);
        lastRead = Math.max(lastRead, seen.began);
    }

    private void checkConsistent(Seen seen) {
        String before = values.putIfAbsent(seen.version, seen.value);
        if (before != null && !before.equals(seen.value)) {
            throw new GuaranteeViolation(
                    "Key %s: expected version %d to be '%s', found '%s' through %s.",
                    key, seen.version, before, seen.value, seen.through);
        }
        if (refused.contains(seen.value)) {
            throw new GuaranteeViolation(
                    "Key %s: found '%s' through %s, a write that was reported as not applied.",
                    key, seen.value, seen.through);
        }
        if (seen.version > writesStarted - notDone) {
            throw new GuaranteeViolation(
                    "Key %s: expected at most version %d from the number of writes, found version %d through %s.",
                    key, writesStarted - notDone, seen.version, seen.through);
        }
        if (isCounter && seen.version > 0 && !seen.value.equals(Long.toString(seen.version))) {
            throw new GuaranteeViolation(
                    "Key %s: expected %d from the number of increments, found '%s' through %s.",
                    key, seen.version, seen.value, seen.through);
        }
        newest = Math.max(newest, seen.version);
    }

    /**
     * A successful response.
     *
     * @param known the highest version that any client had seen when the request started
     * @param began the start of the request, in nanoseconds
     */
    public record Seen(long version, String value, long known, long began, NodeUnderTest through) {}

    public int acknowledged() {
        return acknowledged.size();
    }

    /** Returns the number of writes with an unknown outcome. */
    public int unknownWrites() {
        return unknown;
    }
}
