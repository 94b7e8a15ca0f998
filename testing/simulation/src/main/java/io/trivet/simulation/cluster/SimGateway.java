package io.trivet.simulation.cluster;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Optional;

/** Runs the real {@link Gateway} on the simulated network. */
final class SimGateway implements WorkerClient {
    private final SimCluster cluster;
    private final int address;
    private final SimWallClock clock;
    private SimScheduler time;
    private Gateway gateway;
    private KnownLeaders leaders;
    private Optional<SimWatchHub> hub = Optional.empty();
    private Optional<ClusterMap> map = Optional.empty();

    SimGateway(SimCluster cluster, int address) {
        this.cluster = cluster;
        this.address = address;
        this.clock = new SimWallClock(cluster.random().below(30), 0);
        start();
    }

    void start() {
        time = new SimScheduler(cluster.time(), cluster.random().below(1_000), clock);
        gateway = new Gateway(
                cluster.random().below(Integer.MAX_VALUE),
                cluster.profile().gateway(),
                time,
                cluster.random()::nextLong,
                this);
        leaders = new KnownLeaders(time);
        map.ifPresent(gateway::updateMap);
        hub = cluster.watchWorkload().map(watchWorkload -> new SimWatchHub(cluster, this));
    }

    /** Drops all operations in flight without answering their clients. */
    void restart() {
        time.kill();
        start();
    }

    Future<GatewayResult> submit(GatewayRequest submission) {
        Promise<GatewayResult> result = Promise.promise();
        Gateway current = gateway;
        time.deliver(() -> current.submit(submission).onComplete(result));
        return result.future();
    }

    @Override
    public Future<OperationResponse> send(int worker, OperationRequest request) {
        Promise<OperationResponse> promise = Promise.promise();
        SimScheduler sender = time;
        long remainingMillis = request.deadlineMillis() - time.nowMillis();
        cluster.trace().add(() -> this + " sends to w" + worker + " " + request);
        cluster.digest().addOperationRequest(address, worker, request);
        cluster.network()
                .sendAtMostOnce(
                        address,
                        worker,
                        () -> cluster.worker(worker).deliver(process -> {
                            OperationRequest arrived = new OperationRequest(
                                    request.partition(),
                                    request.operation(),
                                    request.mayBeDuplicate(),
                                    request.failover(),
                                    process.time().nowMillis() + remainingMillis,
                                    request.mapVersion());
                            process.execute(arrived)
                                    .onSuccess(response ->
                                            cluster.digest().addOperationResponse(worker, address, response))
                                    .onSuccess(response -> cluster.trace()
                                            .add(() -> this + " gets a response for "
                                                    + request.operation().key() + " from w" + worker + " " + response))
                                    .onSuccess(response -> cluster.network()
                                            .send(
                                                    worker,
                                                    address,
                                                    () -> sender.deliver(() -> promise.tryComplete(response))));
                        }));
        return promise.future();
    }

    @Override
    public Future<ClusterMap> fetchNewestMap() {
        Promise<ClusterMap> promise = Promise.promise();
        SimScheduler caller = time;
        SimWorker worker = cluster.random().pick(cluster.workers());
        cluster.call(address, worker.number(), time, process -> Future.succeededFuture(process.map()))
                .onSuccess(found -> found.ifPresent(newest -> caller.deliver(() -> promise.tryComplete(newest))));
        return promise.future();
    }

    void onMap(ClusterMap newest) {
        time.deliver(() -> {
            if (map.map(ClusterMap::version).orElse(0L) < newest.version()) {
                map = Optional.of(newest);
                gateway.updateMap(newest);
            }
        });
    }

    void onHeartbeat(int worker, Map<Integer, Ballot> leads, Optional<ClusterMap> newest) {
        newest.ifPresent(this::onMap);
        time.deliver(() -> gateway.onHeartbeat(worker, leads));
        time.deliver(() -> leaders.onHeartbeat(leads));
    }

    Optional<ClusterMap> map() {
        return map;
    }

    int knownLeader(int partition) {
        return leaders.leader(map.orElseThrow(), partition);
    }

    /** Each restart creates a new hub. */
    SimWatchHub hub() {
        return hub.orElseThrow();
    }

    SimScheduler time() {
        return time;
    }

    int address() {
        return address;
    }

    boolean isReady() {
        return map.isPresent();
    }

    @Override
    public String toString() {
        return "g" + (address - SimCluster.FIRST_GATEWAY);
    }
}
