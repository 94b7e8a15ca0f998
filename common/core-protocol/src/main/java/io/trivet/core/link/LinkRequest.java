package io.trivet.core.link;

import io.trivet.core.sharing.PartitionSharing;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SitePlan;

/** A request of a link to the leader of one partition in its own site. Every request can be repeated. */
public sealed interface LinkRequest {
    int partition();

    /** Makes the partition follow this plan. */
    record Install(int partition, SitePlan plan, SiteId self) implements LinkRequest {}

    /** Reads the shared rows that have changed after the cursor. */
    record Read(int partition, long planHash, PullCursor cursor) implements LinkRequest {}

    /** Lets the partition purge the tombstones that the site has received, and finish the move of a home. */
    record Acknowledge(int partition, long planHash, SiteId site, PartitionSharing.Receipt receipt)
            implements LinkRequest {}
}
