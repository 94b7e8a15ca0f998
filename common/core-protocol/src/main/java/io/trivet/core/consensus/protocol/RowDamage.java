package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Bytes;

/** A row that a replica's disk has damaged. */
public record RowDamage(int partition, Bytes key, int worker, Kind kind) {

    public enum Kind {
        /** The row is missing, outdated, or back after its deletion. The leader repairs it. */
        WRONG,
        /** The row cannot be read, or does not match its digest. The leader tries to repair it. */
        UNREADABLE,
        /** The repair of an unreadable row has failed, or another row has its stamp. The worker needs a refill. */
        UNREPAIRABLE,
        /** A scan has met a page that cannot be read. The key is unknown, so no repair follows. */
        BAD_PAGE
    }
}
