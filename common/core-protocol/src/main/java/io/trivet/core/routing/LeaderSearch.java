package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the leaders for requests that concern whole partitions, such as lists and backups. It reads an arbitrary key
 * in each partition. Like any client's read, this triggers a failover if the leader does not answer.
 */
public final class LeaderSearch {
    /** The value is of no interest. */
    private static final Operation.Action READ = new Operation.Action.Get(1);

    private final Gateway gateway;
    private final Map<Integer, Bytes> keys = new HashMap<>();
    private final Map<Integer, Future<GatewayResult>> reads = new HashMap<>();
    private int triedKeys;

    public LeaderSearch(Gateway gateway) {
        this.gateway = gateway;
    }

    /** The other methods require a map. */
    public Optional<ClusterMap> map() {
        return gateway.maps.newest();
    }

    /** Returns the last known leader. */
    public int leader(int partition) {
        return gateway.router.leader(partition);
    }

    /** Whether too many of the partition's replicas are known to be down. */
    public boolean isUnavailable(int partition) {
        return gateway.workers.isUnavailable(map().orElseThrow(), partition);
    }

    /** Updates {@link #leader}. Succeeds within the gateway's default timeout, even if a partition has no leader. */
    public Future<Void> find(List<Integer> partitions) {
        return Future.join(partitions.stream().map(this::find).toList()).mapEmpty();
    }

    /** Many late requests share one read, so that they add little load to a busy cluster. */
    private Future<GatewayResult> find(int partition) {
        Future<GatewayResult> running = reads.get(partition);
        if (running != null) {
            return running;
        }
        Future<GatewayResult> read = gateway.submit(GatewayRequest.of(keyIn(partition), READ));
        reads.put(partition, read);
        return read.onComplete(done -> reads.remove(partition));
    }

    private Bytes keyIn(int partition) {
        while (!keys.containsKey(partition)) {
            Bytes key = Bytes.utf8(Integer.toString(triedKeys++));
            keys.putIfAbsent(gateway.router.partition(key), key);
        }
        return keys.get(partition);
    }

    /**
     * Waits for a leader's response, but fails as soon as another worker leads one of its partitions. So a slow request
     * can have a long timeout, and still ends soon if its worker is frozen.
     */
    public <T> Future<T> whileLeading(int worker, List<Integer> partitions, Future<T> response) {
        Promise<T> result = Promise.promise();
        response.onSuccess(result::tryComplete).onFailure(result::tryFail);
        long firstMillis = Math.max(gateway.settings.attempts().minMillis(), gateway.attemptMillis() / 2);
        searchAfter(firstMillis + gateway.distanceMillis(worker, false), worker, partitions, result);
        return result.future();
    }

    private void searchAfter(long millis, int worker, List<Integer> partitions, Promise<?> result) {
        Scheduler.Cancellable timer = gateway.scheduler.schedule(
                millis,
                () -> find(partitions).onComplete(found -> {
                    if (partitions.stream().anyMatch(partition -> leader(partition) != worker)) {
                        result.tryFail("another worker leads the partition");
                    } else {
                        searchAfter(2 * millis, worker, partitions, result);
                    }
                }));
        result.future().onComplete(done -> timer.cancel());
    }
}
