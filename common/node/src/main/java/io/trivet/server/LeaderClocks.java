package io.trivet.server;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.membership.ClusterMembership;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Follows the wall clocks of the workers on this node's monotonic clock. So a gateway can compare an expiry with the
 * clock that has set it, whatever its own wall clock shows. Delays and pauses can only make the result lag.
 */
final class LeaderClocks {
    private static final long INTERVAL_MILLIS = 2_000;
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final long UNKNOWN = Long.MIN_VALUE;

    private final ClusterInfo cluster;
    private final Scheduler scheduler;
    private final Map<Integer, Long> askedAt = new HashMap<>();

    /** Each worker's wall clock minus this node's monotonic clock. */
    private final Map<Integer, Long> offsets = new ConcurrentHashMap<>();

    LeaderClocks(ClusterInfo cluster, Scheduler scheduler) {
        this.cluster = cluster;
        this.scheduler = scheduler;
    }

    void follow(ClusterMembership membership, RpcEndpoint endpoint) {
        membership.onHeartbeat((sender, heartbeat) -> {
            Supplier<Future<Long>> clock = () -> endpoint.send(
                            sender.address(EventBusAddresses.MAIN_ENDPOINT), new RpcRequest.GetClock(), TIMEOUT_MILLIS)
                    .map(response -> ((RpcResponse.Clock) response).wallClockMillis());
            heartbeat.node().number().ifPresent(worker -> readIfDue(worker, clock));
        });
    }

    /** After a failure, the last reading stays valid, and the next heartbeat repeats the request. */
    void readIfDue(int worker, Supplier<Future<Long>> clock) {
        long now = scheduler.nowMillis();
        if (!askedAt.containsKey(worker) || now - askedAt.get(worker) >= INTERVAL_MILLIS) {
            askedAt.put(worker, now);
            clock.get().onComplete(time -> record(worker, time, now), failure -> askedAt.remove(worker));
        }
    }

    /** The worker has read its clock during the round trip. A slow response keeps an earlier offset that still fits. */
    private void record(int worker, long time, long sentAt) {
        long lowest = time - scheduler.nowMillis();
        long highest = time - sentAt;
        long earlier = offsetOf(worker);
        offsets.put(worker, lowest <= earlier && earlier <= highest ? earlier : lowest);
    }

    /** Any event loop may call this. */
    OptionalLong timeOf(Bytes key) {
        long offset = cluster.map().map(map -> confirmedOffset(map, key)).orElse(UNKNOWN);
        return offset == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(scheduler.nowMillis() + offset);
    }

    /** A second voter must have reached the leader's time, because the leader's clock may just have jumped. */
    private long confirmedOffset(ClusterMap map, Bytes key) {
        int partition = map.partitionOf(key.array());
        long[] voters = map.config(partition).voters().stream()
                .mapToLong(this::offsetOf)
                .sorted()
                .toArray();
        long secondHighest = voters[Math.max(0, voters.length - 2)];
        OptionalInt leader = cluster.leader(partition);
        return leader.isEmpty() ? secondHighest : Math.min(secondHighest, offsetOf(leader.getAsInt()));
    }

    private long offsetOf(int worker) {
        return offsets.getOrDefault(worker, UNKNOWN);
    }
}
