package io.trivet.simulation.node;

import io.trivet.core.Scheduler;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.WatchCursor;
import io.trivet.core.watch.WatchFeedClient;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchListener;
import io.trivet.simulation.workload.Invariants;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Runs the real {@link WatchHub} of a node, and can make its polls fail. */
final class SimWatchHub implements WatchFeedClient {
    private static final long KEEP_ALIVE_MILLIS = 10_000;

    private final WatchFeedClient leaders;
    private final Scheduler time;
    private final Invariants invariants;
    private final WatchHub hub;

    private final Map<String, Long> rejectedUntil = new HashMap<>();

    SimWatchHub(WatchFeedClient leaders, Scheduler time, Invariants invariants) {
        this.invariants = invariants;
        this.leaders = leaders;
        this.time = time;
        this.hub = new WatchHub(this, time, KEEP_ALIVE_MILLIS);
    }

    /** New polls to the partition's leader fail for this time. An earlier poll may still get its response. */
    void rejectPolls(int partition, long millis) {
        leaderAddress(partition).ifPresent(address -> rejectedUntil.put(address, time.nowMillis() + millis));
    }

    Optional<WatchHub.Subscription> watch(WatchFilter filter, Optional<WatchCursor> since, WatchListener listener) {
        return hub.watch(filter, since, listener);
    }

    @Override
    public Optional<ClusterMap> map() {
        return leaders.map();
    }

    @Override
    public LimitRegistry limits() {
        return leaders.limits();
    }

    @Override
    public Optional<String> leaderAddress(int partition) {
        return leaders.leaderAddress(partition);
    }

    @Override
    public Future<ChangeBatch> poll(String address, ChangePoll poll, long limitMillis) {
        return time.nowMillis() < rejectedUntil.getOrDefault(address, Long.MIN_VALUE)
                ? Future.failedFuture("the poll was rejected")
                : leaders.poll(address, poll, limitMillis)
                        .onSuccess(batch -> batch.partitions().forEach(this::check));
    }

    /** A wrong position seldom lasts until an event id or a failover reveals it, but the next response always does. */
    private void check(PartitionChanges response) {
        response.changes().stream()
                .filter(change ->
                        change.stamp().ballot().isBelow(response.from().ballot()))
                .forEach(change -> invariants.report("the position " + response.from() + " did not cover " + change));
    }
}
