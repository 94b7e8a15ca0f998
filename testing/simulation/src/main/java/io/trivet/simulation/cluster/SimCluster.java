package io.trivet.simulation.cluster;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.history.CallHistory;
import io.trivet.simulation.history.CallResult;
import io.trivet.simulation.world.SimLatency;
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

/** Holds the nodes, network, clock and checkers of one run. A worker's network address is its number. */
final class SimCluster {
    static final int FIRST_CONTROLLER = 1_000;
    static final int FIRST_GATEWAY = 2_000;

    private final SimWorld world;
    private final VirtualTime time;
    private final SeededRandom random;
    private final RunProfile profile;

    private final Optional<WatchWorkload> watchWorkload;
    private final Optional<BackupWorkload> backupWorkload;
    private final Optional<TransactionHistory> transactions;
    private final SimNetwork network;
    private final SimLatency latency;
    private final RunTrace trace;
    private final FencingCheck fencing = new FencingCheck();
    private final Invariants invariants = new Invariants();
    private final RunDigest digest;
    private final RunCounters counters;
    private final CallHistory history = new CallHistory();
    private final List<SimWorker> workers = new ArrayList<>();
    private final List<SimController> controllers = new ArrayList<>();
    private final List<SimGateway> gateways = new ArrayList<>();
    private final SeededRandom latencyRandom;
    private long lastValue;
    private int runningClients;
    private boolean healed;

    SimCluster(
            SimWorld world,
            SeededRandom random,
            RunProfile profile,
            RunOptions options,
            Optional<WatchWorkload> watchWorkload,
            Optional<BackupWorkload> backupWorkload) {

        this.world = world;
        this.time = world.time();
        this.digest = new RunDigest(time);
        this.counters = world.counters();
        this.random = random;
        this.profile = profile;

        this.watchWorkload = watchWorkload;
        this.backupWorkload = backupWorkload;
        this.trace = world.trace();
        this.transactions = options.transactions() ? Optional.of(new TransactionHistory()) : Optional.empty();
        transactions.ifPresent(history ->
                invariants.onChosenRow((key, row) -> history.applied().onChosen(key, row)));
        this.network = new SimNetwork(time, random.fork(), profile.network(), profile.slowdown());
        this.latencyRandom = random.fork();
        this.latency =
                new SimLatency(latencyRandom.generator(), profile.faults().stallChance(), profile.slowdown());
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

    void start() {
        workers.forEach(SimWorker::start);
        controllers.forEach(SimController::start);
    }

    /** Sends a request to a worker, and its response back, over the simulated network. */
    <T> Future<T> call(int from, int to, SimScheduler caller, Function<SimWorkerProcess, Future<T>> body) {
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
    Future<ReplicaResponse> callReplica(SimWorkerProcess caller, int to, ReplicaRequest request) {
        Promise<ReplicaResponse> promise = Promise.promise();
        int from = caller.node().number();
        digest.addReplicaRequest(from, to, request);
        network.send(
                from,
                to,
                () -> worker(to)
                        .deliver(process -> process.handle(request).onSuccess(answer -> {
                            DatabaseLineage lineage = process.reportLineage();
                            digest.addReplicaResponse(to, from, answer);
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
        return IntStream.range(0, profile.shape().replicas()).boxed().toList();
    }

    boolean isInitial(int number) {
        return number < profile.shape().workers();
    }

    SimWorker worker(int number) {
        return workers.get(number);
    }

    List<SimWorker> workers() {
        return workers;
    }

    List<SimController> controllers() {
        return controllers;
    }

    List<SimGateway> gateways() {
        return gateways;
    }

    SimGateway pickGateway(SeededRandom random) {
        return random.pick(gateways);
    }

    FencingCheck fencing() {
        return fencing;
    }

    int beginOperation(Bytes key, Operation.Action action, Precondition condition) {
        counters.operations++;
        return history.begin(key, OperationId.NONE, action, condition, nowMicros());
    }

    void finishOperation(int number, CallResult result) {
        if (result instanceof CallResult.Unknown) {
            counters.unknown++;
        } else if (result instanceof CallResult.Failed) {
            counters.failed++;
        } else if (result instanceof CallResult.Wrote wrote && wrote.reply().isDecline()) {
            counters.declined++;
        }
        history.finish(number, result, nowMicros());
    }

    /** Each event counts as one microsecond, so the history keeps the order of events within a millisecond. */
    long nowMicros() {
        return time.now() * 1_000 + Math.min(999, time.executedNow());
    }

    Bytes key(int number) {
        return Bytes.utf8("k" + number);
    }

    long nextValue() {
        return lastValue += 1_000;
    }

    void clientStarted() {
        runningClients++;
    }

    void clientDone() {
        runningClients--;
    }

    boolean areClientsDone() {
        return runningClients == 0;
    }

    void heal() {
        healed = true;
        network.heal();
    }

    boolean isHealed() {
        return healed;
    }

    SimLatency latency() {
        return healed ? new SimLatency(latencyRandom.generator(), 0) : latency;
    }

    SimStoreOptions storeOptions() {
        return SimStoreOptions.defaults(profile.shape().lanes());
    }

    Optional<WatchWorkload> watchWorkload() {
        return watchWorkload;
    }

    Optional<BackupWorkload> backupWorkload() {
        return backupWorkload;
    }

    Optional<TransactionHistory> transactions() {
        return transactions;
    }

    SimWorld world() {
        return world;
    }

    VirtualTime time() {
        return time;
    }

    SeededRandom random() {
        return random;
    }

    RunProfile profile() {
        return profile;
    }

    SimNetwork network() {
        return network;
    }

    RunDigest digest() {
        return digest;
    }

    RunTrace trace() {
        return trace;
    }

    Invariants invariants() {
        return invariants;
    }

    RunCounters counters() {
        return counters;
    }

    CallHistory history() {
        return history;
    }
}
