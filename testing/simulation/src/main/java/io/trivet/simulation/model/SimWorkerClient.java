package io.trivet.simulation.model;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/** Connects one run of a {@link Gateway} to the simulated network. */
record SimWorkerClient(SimCluster cluster, int address, String name, SimScheduler time) implements WorkerClient {

    Gateway newGateway() {
        return new Gateway(
                cluster.random().below(Integer.MAX_VALUE),
                cluster.profile().gateway(),
                time,
                cluster.random()::nextLong,
                this);
    }

    @Override
    public Future<OperationResponse> send(int worker, OperationRequest request) {
        Promise<OperationResponse> promise = Promise.promise();
        long remainingMillis = request.deadlineMillis() - time.nowMillis();
        cluster.trace().add(() -> name + " sends to w" + worker + " " + request);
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
                                    .onSuccess(response -> cluster.trace()
                                            .add(() -> name + " gets a response for "
                                                    + request.operation().key() + " from w" + worker + " " + response))
                                    .onSuccess(response -> cluster.network()
                                            .send(
                                                    worker,
                                                    address,
                                                    () -> time.deliver(() -> promise.tryComplete(response))));
                        }));
        return promise.future();
    }

    @Override
    public Future<ClusterMap> fetchNewestMap() {
        Promise<ClusterMap> promise = Promise.promise();
        SimWorker worker = cluster.random().pick(cluster.workers());
        cluster.call(address, worker.number(), time, process -> Future.succeededFuture(process.map()))
                .onSuccess(found -> found.ifPresent(newest -> time.deliver(() -> promise.tryComplete(newest))));
        return promise.future();
    }
}
