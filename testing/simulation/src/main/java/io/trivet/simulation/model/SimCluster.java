package io.trivet.simulation.model;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.TestedCluster;
import io.trivet.simulation.world.SimLatency;
import io.trivet.simulation.world.SimNetwork;
import io.trivet.simulation.world.SimStoreOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Holds the modelled nodes and the network of one run. A worker's network address is its number. */
public final class SimCluster extends TestedCluster {
    static final int FIRST_CONTROLLER = 1_000;
    static final int FIRST_GATEWAY = 2_000;

    private final SimWorld world;
    private final SeededRandom random;

    private final SimNetwork network;
    private final SimLatency latency;
    private final List<SimWorker> workers = new ArrayList<>();
    private final List<SimController> controllers = new ArrayList<>();
    private final List<SimGateway> gateways = new ArrayList<>();
    private final SeededRandom latencyRandom;

    public SimCluster(SimWorld world, SeededRandom random, RunProfile profile) {
        super(world.time(), profile, world.trace(), world.counters(), false);
        this.world = world;
        this.random = random;
        this.network = new SimNetwork(time(), random.fork(), profile.network());
        this.latencyRandom = random.fork();
        this.latency =
                new SimLatency(latencyRandom.generator(), profile.faults().stallChance());
        for (int i = 0; i < profile.shape().workers(); i++) {
            workers.add(new SimWorker(this, i, newIdentity()));
        }
        for (int i = 0; i < profile.shape().controllers(); i++) {
            controllers.add(new SimController(this, FIRST_CONTROLLER + i));
        }
        for (int i = 0; i < profile.shape().gateways(); i++) {
            gateways.add(new SimGateway(this, FIRST_GATEWAY + i));
        }
    }

    private UUID newIdentity() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    SimWallClock newClock(long skewMillis) {
        return new SimWallClock(world.clockOffset() + skewMillis, 0);
    }

    public void start() {
        workers.forEach(SimWorker::start);
        controllers.forEach(SimController::start);
    }

    /** Sends a request to a worker, and its response back, over the simulated network. */
    public <T> Future<T> call(int from, int to, SimScheduler caller, Function<SimWorkerProcess, Future<T>> body) {
        Promise<T> promise = Promise.promise();
        network.send(
                from,
                to,
                () -> worker(to)
                        .deliver(process -> body.apply(process)
                                .onSuccess(result -> network.send(
                                        to, from, () -> caller.deliver(() -> promise.tryComplete(result))))));
        return promise.future();
    }

    /** Like {@link #call}, but the response also carries the lineage of the worker's database. */
    Future<ReplicaResponse> callReplica(SimWorkerProcess caller, int to, ReplicaRequest<?> request) {
        Promise<ReplicaResponse> promise = Promise.promise();
        int from = caller.node().number();
        network.send(
                from,
                to,
                () -> worker(to)
                        .deliver(process -> process.handle(request).onSuccess(answer -> {
                            DatabaseLineage lineage = process.reportLineage();
                            network.send(
                                    to,
                                    from,
                                    () -> caller.time().deliver(() -> {
                                        caller.onLineage(lineage);
                                        promise.tryComplete(answer);
                                    }));
                        })));
        return promise.future();
    }

    void sendHeartbeat(
            SimWorkerProcess sender, DatabaseLineage lineage, Map<Integer, Ballot> leads, Optional<ClusterMap> map) {
        SimWorker from = sender.node();
        for (SimWorker other : workers) {
            if (other != from) {
                network.sendAtMostOnce(
                        from.number(),
                        other.number(),
                        () -> other.deliver(process -> {
                            process.onLineage(lineage);
                            map.ifPresent(process::onMap);
                        }));
            }
        }
        for (SimController controller : controllers) {
            network.sendAtMostOnce(
                    from.number(),
                    controller.address(),
                    () -> controller.deliver(process -> process.onHeartbeat(from, sender.release(), map)));
        }
        for (SimGateway gateway : gateways) {
            network.sendAtMostOnce(
                    from.number(), gateway.address(), () -> gateway.onHeartbeat(from.number(), leads, map));
        }
    }

    void publish(int from, ClusterMap map) {
        workers.forEach(worker ->
                network.sendAtMostOnce(from, worker.number(), () -> worker.deliver(process -> process.onMap(map))));
        gateways.forEach(gateway -> network.sendAtMostOnce(from, gateway.address(), () -> gateway.onMap(map)));
        controllers.forEach(controller -> network.sendAtMostOnce(
                from, controller.address(), () -> controller.deliver(process -> process.onMap(map))));
    }

    /** Tells the controllers that a replica change may be completed. */
    void reportSynced(Object node, int partition, int epoch) {
        int from = node instanceof SimWorker worker ? worker.number() : ((SimController) node).address();
        controllers.forEach(controller -> network.send(
                from, controller.address(), () -> controller.deliver(process -> process.onSynced(partition, epoch))));
    }

    void addWorker() {
        SimWorker node = new SimWorker(this, workers.size(), newIdentity());
        workers.add(node);
        node.start();
    }

    List<Integer> initialMapVoters() {
        return IntStream.range(0, profile().shape().replicas()).boxed().toList();
    }

    boolean isInitial(int number) {
        return number < profile().shape().workers();
    }

    SimWorker worker(int number) {
        return workers.get(number);
    }

    public List<SimWorker> workers() {
        return workers;
    }

    List<SimController> controllers() {
        return controllers;
    }

    @Override
    public String describe() {
        return workers.stream().map(SimWorker::describe).toList() + " "
                + workers.stream()
                        .flatMap(node -> node.process().flatMap(SimWorkerProcess::map).stream())
                        .map(map -> map.version() + " " + map.mapVoters() + map.partitions())
                        .toList();
    }

    @Override
    public List<SimGateway> gateways() {
        return gateways;
    }

    @Override
    public SimGateway pickGateway(SeededRandom random) {
        return random.pick(gateways);
    }

    @Override
    public void heal() {
        super.heal();
        network.heal();
    }

    SimLatency latency() {
        return isHealed() ? new SimLatency(latencyRandom.generator(), 0) : latency;
    }

    SimStoreOptions storeOptions() {
        return SimStoreOptions.defaults(profile().shape().lanes());
    }

    SimWorld world() {
        return world;
    }

    public SeededRandom random() {
        return random;
    }

    SimNetwork network() {
        return network;
    }
}
