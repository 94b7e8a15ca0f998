package io.trivet.simulation.cluster;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.WatchFeedClient;
import io.trivet.core.watch.WatchHub;
import io.trivet.fixture.SimScheduler;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Runs the real {@link WatchHub} of a gateway on the simulated network. */
final class SimWatchHub implements WatchFeedClient {
    private static final WatchHub.Settings LIMITS = new WatchHub.Settings(1_000, 10_000);

    private final SimCluster cluster;
    private final SimGateway gateway;
    private final SimScheduler time;
    private final WatchHub hub;
    private final String pollerId;
    private final Map<String, Long> rejectedUntil = new HashMap<>();

    SimWatchHub(SimCluster cluster, SimGateway gateway) {
        this.cluster = cluster;
        this.gateway = gateway;
        this.time = gateway.time();
        this.pollerId = gateway + "." + time.nowMillis();
        this.hub = new WatchHub(this, time, LIMITS);
    }

    /** New polls to the partition's leader fail for this time. An earlier poll may still get its response. */
    void rejectPolls(int partition, long millis) {
        rejectedUntil.put(leaderAddress(partition).orElseThrow(), time.nowMillis() + millis);
    }

    WatchHub hub() {
        return hub;
    }

    @Override
    public Optional<ClusterMap> map() {
        return gateway.map();
    }

    @Override
    public Optional<String> leaderAddress(int partition) {
        int worker = gateway.knownLeader(partition);
        int lane = EventBusAddresses.laneOf(partition, cluster.profile().shape().lanes());
        return Optional.of(worker + "." + lane);
    }

    @Override
    public Future<ChangeBatch> poll(String address, ChangePoll poll, long limitMillis) {
        if (time.nowMillis() < rejectedUntil.getOrDefault(address, Long.MIN_VALUE)) {
            return Future.failedFuture("the poll was rejected");
        }
        Promise<ChangeBatch> answer = Promise.promise();
        int worker = Integer.parseInt(address.substring(0, address.indexOf('.')));
        int lane = Integer.parseInt(address.substring(address.indexOf('.') + 1));
        int self = gateway.address();
        cluster.digest().addWatchRequest(self, worker, poll);
        cluster.network()
                .sendAtMostOnce(
                        self,
                        worker,
                        () -> cluster.worker(worker)
                                .deliver(process -> process.watch(lane, pollerId, poll)
                                        .onSuccess(changes -> cluster.digest().addWatchResponse(worker, self, changes))
                                        .onSuccess(changes -> cluster.network()
                                                .sendAtMostOnce(
                                                        worker,
                                                        self,
                                                        () -> time.deliver(
                                                                () -> onResponse(address, changes, answer))))));
        time.schedule(limitMillis, () -> answer.tryFail("no answer in time"));
        return answer.future();
    }

    private void onResponse(String address, ChangeBatch changes, Promise<ChangeBatch> answer) {
        cluster.trace().add(() -> gateway + " receives changes from w" + address + ": " + changes);
        answer.tryComplete(changes);
    }
}
