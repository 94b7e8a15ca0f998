package io.trivet.simulation.scenario;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.workload.Invariants;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Runs five workers under the control of a script. A message takes one millisecond, unless the script drops or holds
 * it. Scripts use partition 0. Partition 1 has no leader until a script writes to it.
 */
final class ScriptedCluster {
    static final int A = 0;
    static final int B = 1;
    static final int C = 2;
    static final int D = 3;
    static final int E = 4;

    static final long MAINTENANCE_PAUSE_MILLIS = 20;

    /** A request in flight, or its response. */
    record Message(int from, int to, ReplicaRequest<?> request, Optional<ReplicaResponse> response) {
        boolean isRequest(Class<? extends ReplicaRequest<?>> kind) {
            return response.isEmpty() && kind.isInstance(request);
        }

        boolean isResponse(Class<? extends ReplicaResponse> kind) {
            return response.filter(kind::isInstance).isPresent();
        }
    }

    /** Ends a script, because few scripts ask for {@link #violation}. */
    static final class SelfCheckException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        SelfCheckException(String facts) {
            super("self-check: " + facts);
        }
    }

    private final VirtualTime time = new VirtualTime();
    private final Invariants invariants = new Invariants((key, row) -> {});

    private final ScriptedGateway gateway = new ScriptedGateway(this);
    private final ConsensusSettings.Maintenance maintenance;
    private final List<ScriptedWorker> scriptedWorkers = new ArrayList<>();
    private final List<Runnable> held = new ArrayList<>();
    private Predicate<Message> dropped = message -> false;
    private Predicate<Message> delayed = message -> false;
    private Predicate<ReplicaRequest<?>> droppedOwn = request -> false;
    private ClusterMap map;

    /** Starts with A, B and C as the replicas. */
    ScriptedCluster() {
        this(ConsensusSettings.Maintenance.withoutCooldown(MAINTENANCE_PAUSE_MILLIS));
    }

    ScriptedCluster(ConsensusSettings.Maintenance maintenance) {

        this.maintenance = maintenance;
        PartitionConfig config = PartitionConfig.of(0, WorkerSet.of(A, B, C));
        List<WorkerInfo> workers = IntStream.range(0, 5)
                .mapToObj(i -> new WorkerInfo(i, new UUID(1, i), "w" + i, 0, 0, WorkerInfo.State.ACTIVE, "", ""))
                .toList();
        ClusterMap.Assignment first = new ClusterMap.Assignment(config, A);
        this.map = ClusterMap.initial(new UUID(0, 1), 3, workers, List.of(first, first), config);
        for (int number = 0; number < 5; number++) {
            scriptedWorkers.add(new ScriptedWorker(this, number));
        }
        scriptedWorkers.forEach(worker -> worker.onMap(map));
        run(50);
    }

    void run(long millis) {
        time.runUntil(time.now() + millis);
    }

    ScriptedWorker worker(int number) {
        return scriptedWorkers.get(number);
    }

    ScriptedGateway gateway() {
        return gateway;
    }

    void lead(int number) {
        worker(number).lead();
        run(50);
    }

    /** Sends the recipients a new map in which partition 0 has this config. */
    void change(PartitionConfig config, int preferredLeader, int... recipients) {
        change(map.withPartition(0, config, preferredLeader), recipients);
    }

    /** Changes the config of both partitions. */
    void changeBoth(PartitionConfig config, int preferredLeader, int... recipients) {
        change(map.withPartition(0, config, preferredLeader).withPartition(1, config, preferredLeader), recipients);
    }

    private void change(ClusterMap next, int... recipients) {
        map = next;
        for (int number : recipients) {
            worker(number).onMap(map);
        }
        run(300);
    }

    Future<OperationResponse> leadAndPut(int leader, String key, String value) {
        lead(leader);
        Future<OperationResponse> write = worker(leader).put(key, value);
        run(50);
        return write;
    }

    ClusterMap map() {
        return map;
    }

    PartitionConfig config() {
        return map.config(0);
    }

    void drop(Predicate<Message> filter) {
        dropped = filter;
    }

    /** Drops a worker's requests to its own replica, which {@link #drop} and {@link #hold} leave alone. */
    void dropOwn(Predicate<ReplicaRequest<?>> filter) {
        droppedOwn = filter;
    }

    /** Keeps leaders from comparing their own rows, until the next {@link #dropOwn}. */
    void stallVerifications() {
        dropOwn(request -> request instanceof ReplicaRequest.ListKeys || request instanceof ReplicaRequest.Digest);
    }

    /** Matches every message from or to this worker. */
    static Predicate<Message> isolate(int number) {
        return message -> message.from() == number || message.to() == number;
    }

    void hold(Predicate<Message> filter) {
        delayed = filter;
    }

    void release() {
        delayed = message -> false;
        List<Runnable> all = List.copyOf(held);
        held.clear();
        all.forEach(Runnable::run);
        run(50);
    }

    /** Gives a worker a row left over from an earlier epoch, which the other replicas have purged. */
    void plantStaleRow(int number, String key, String value) {
        RowStamp stamp = new RowStamp(Ballot.of(0, 1, C), 1);
        RecentOperations recent = RecentOperations.droppedUpTo(OperationId.NONE);
        KeyState state = new KeyState(
                new KeyState.Content.Value(Bytes.utf8(value), ""), stamp, 1, KeyState.NEVER, 0, KeyClock.of(1), recent);
        worker(number).store(new Row.Entry(Bytes.utf8(key), new Row(stamp, state)));
    }

    Optional<String> violation() {
        return invariants.violation();
    }

    Future<ReplicaResponse> send(int from, int to, ReplicaRequest<?> request) {
        Promise<ReplicaResponse> promise = Promise.promise();
        transmit(
                new Message(from, to, request, Optional.empty()),
                () -> worker(to)
                        .handle(request)
                        .onSuccess(response -> transmit(
                                new Message(to, from, request, Optional.of(response)),
                                () -> promise.tryComplete(response))));
        return promise.future();
    }

    private void transmit(Message message, Runnable arrive) {
        if (message.from() == message.to()) {
            if (!droppedOwn.test(message.request())) {
                arrive.run();
            }
        } else if (delayed.test(message)) {
            held.add(arrive);
        } else if (!dropped.test(message)) {
            time.schedule(1, arrive);
        }
    }

    VirtualTime time() {
        return time;
    }

    Invariants invariants() {
        return invariants;
    }

    ConsensusSettings settings() {
        ConsensusSettings.Retention retention = new ConsensusSettings.Retention(60_000, 3_600_000, 100_000);
        ConsensusSettings.Times times = new ConsensusSettings.Times(20, 200, 8, 300, 2_000, 40, maintenance, retention);
        return new ConsensusSettings(
                times,
                new ConsensusSettings.Limits(
                        8, new ConsensusSettings.Cache(100, Long.MAX_VALUE, Integer.MAX_VALUE, 1_000), 100, 10, 10));
    }
}
