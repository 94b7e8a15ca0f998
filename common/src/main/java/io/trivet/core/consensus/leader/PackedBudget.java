package io.trivet.core.consensus.leader;

/** How much memory the leaders of a lane may take for packed rows: all that pack any, the same part each. */
final class PackedBudget {
    private final long bytes;
    private int sharers;

    PackedBudget(long bytes) {
        this.bytes = bytes;
    }

    void enter() {
        sharers++;
    }

    void leave() {
        sharers--;
    }

    long part() {
        return bytes / Math.max(1, sharers);
    }
}
