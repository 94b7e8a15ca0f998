package io.trivet.core.watch;

import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.Optional;

/** The way from a gateway to those who lead. */
public interface ChangeSource {
    Optional<ClusterMap> map();

    /** Where the lane is that is thought to lead a partition. */
    Optional<String> leaderAddress(int partition);

    /** Fails when no answer comes within the limit. */
    Future<ChangeBatch> poll(String leaderAddress, ChangePoll poll, long timeoutMillis);
}
