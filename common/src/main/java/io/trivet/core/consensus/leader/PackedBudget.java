package io.trivet.core.consensus.leader;

import io.trivet.core.codec.RowPacking;

/** How much memory the leaders of a lane may take for packed rows: all that pack any, the same part each. */
final class PackedBudget {
    private final RowPacking packing;
    private final long bytes;
    private int sharers;

    PackedBudget(RowPacking packing, long bytes) {
        this.packing = packing;
        this.bytes = bytes;
    }

    RowPacking packing() {
        return packing;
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
