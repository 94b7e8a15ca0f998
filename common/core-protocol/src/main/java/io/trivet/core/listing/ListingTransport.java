package io.trivet.core.listing;

import io.trivet.core.consensus.protocol.WorkerHealth;
import io.vertx.core.Future;

/** Sends a gateway's requests for pages to the workers. */
public interface ListingTransport {
    /** Identifies the worker's lane for the partition. One request can list all partitions of a lane. */
    String laneOf(int worker, int partition);

    /** Asks the lane that has the query's partitions. Fails if no response arrives within the timeout. */
    Future<LanePage> list(int worker, LaneQuery query, long timeoutMillis);

    Future<SnapshotMark.Answer> mark(int worker, SnapshotMark mark, long timeoutMillis);

    WorkerHealth health();
}
