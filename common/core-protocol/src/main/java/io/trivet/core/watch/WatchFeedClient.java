package io.trivet.core.watch;

import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.Optional;

/** Lets a gateway find and poll the lanes that lead partitions. */
public interface WatchFeedClient {
    Optional<ClusterMap> map();

    default LimitRegistry limits() {
        return LimitRegistry.unread();
    }

    /** Returns the address of the lane that was last known to lead the partition. */
    Optional<String> leaderAddress(int partition);

    /** Fails if no response arrives within the timeout. */
    Future<ChangeBatch> poll(String leaderAddress, ChangePoll poll, long timeoutMillis);
}
