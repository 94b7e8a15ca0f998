package io.trivet.transport.message;

import java.util.List;

/** The gauges and settings in a node's diagnosis. Receivers ignore gauges that they do not know. */
public record NodeInventory(long uptimeMillis, List<Reading> readings, List<Shared> shared) {
    /** @param subject tells apart the series of one gauge, or is empty */
    public record Reading(String gauge, String subject, long value) {}

    /**
     * A setting or a file that should be the same on all nodes.
     *
     * @param fingerprint the start of a hash of the value; never show it, because the value may be a secret
     * @param shown the value as the operator wrote it; empty for a secret or a file
     */
    public record Shared(String name, String fingerprint, String shown) {}
}
