package io.trivet.simulation;

import io.trivet.cluster.Assignment;
import io.trivet.cluster.ClusterMap;
import io.trivet.cluster.PartitionConfig;
import io.trivet.cluster.Worker;
import io.trivet.cluster.WorkerSet;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.VectorClock;
import io.trivet.simulation.world.VirtualTime;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Five workers, a partition, and a schedule written by hand: for mistakes that a random schedule meets too rarely.
 * Messages take a millisecond, unless the script drops them or holds them back. There is another partition, which
 * nobody leads before a script writes there.
 */
final class Stage {
    static final int A = 0;
    static final int B = 1;
    static final int C = 2;
    static final int D = 3;
    static final int E = 4;

    static final long PASSES_PAUSE = 20;

    /** A question under way, or its answer. */
    record Message(int from, int to, ReplicaRequest request, Optional<ReplicaResponse> answer) {
        boolean asks(Class<? extends ReplicaRequest> kind) {
            return answer.isEmpty() && kind.isInstance(request);
        }

        boolean answers(Class<? extends ReplicaResponse> kind) {
            return answer.filter(kind::isInstance).isPresent();
        }
    }

    private final VirtualTime time = new VirtualTime();
    private final Invariants invariants = new Invariants();
    private final Mutant mutant;
    private final ConsensusSettings.Maintenance passes;
    private final List<Actor> actors = new ArrayList<>();
    private final List<Runnable> held = new ArrayList<>();
    private Predicate<Message> dropped = message -> false;
    private Predicate<Message> delayed = message -> false;
    private ClusterMap map;

    /** All five know a first map, by which the first three are the replicas. */
    Stage(Mutant mutant) {
        this(mutant, ConsensusSettings.Maintenance.withoutCooldown(PASSES_PAUSE));
    }

    Stage(Mutant mutant, ConsensusSettings.Maintenance passes) {
        this.mutant = mutant;
        this.passes = passes;
        PartitionConfig config = PartitionConfig.of(0, WorkerSet.of(A, B, C));
        List<Worker> workers = IntStream.range(0, 5)
                .mapToObj(i -> new Worker(i, new UUID(1, i), "w" + i, 0, 0, Worker.State.ACTIVE, "", ""))
                .toList();
        Assignment first = new Assignment(config, A);
        this.map = ClusterMap.first(new UUID(0, 1), 3, workers, List.of(first, first), config);
        for (int number = 0; number < 5; number++) {
            actors.add(new Actor(this, number));
        }
        actors.forEach(actor -> actor.see(map));
        run(50);
    }

    // ---------------------------------------------------------------- what the script says

    void run(long millis) {
        time.runUntil(time.now() + millis);
    }

    Actor worker(int number) {
        return actors.get(number);
    }

    void lead(int number) {
        worker(number).lead();
        run(50);
    }

    /** The next map has this config; these workers hear of it. */
    void change(PartitionConfig config, int primary, int... hearers) {
        change(map.withPartition(0, config, primary), hearers);
    }

    /** The same for both partitions. */
    void changeBoth(PartitionConfig config, int primary, int... hearers) {
        change(map.withPartition(0, config, primary).withPartition(1, config, primary), hearers);
    }

    private void change(ClusterMap next, int... hearers) {
        map = next;
        for (int number : hearers) {
            worker(number).see(map);
        }
        run(300);
    }

    PartitionConfig config() {
        return map.config(0);
    }

    void drop(Predicate<Message> which) {
        dropped = which;
    }

    /** Nothing passes between this worker and the others. */
    static Predicate<Message> isolate(int number) {
        return message -> message.from() == number || message.to() == number;
    }

    void hold(Predicate<Message> which) {
        delayed = which;
    }

    void release() {
        delayed = message -> false;
        List<Runnable> all = List.copyOf(held);
        held.clear();
        all.forEach(Runnable::run);
        run(50);
    }

    /** What a worker still stores from a time when it was a member; the others have purged it since. */
    void haunt(int number, String key, String value) {
        Stamp stamp = new Stamp(Ballot.of(0, 1, C), 1);
        RecentOperations recent = RecentOperations.droppedUpTo(OperationId.NONE);
        KeyState state = new KeyState(
                new KeyState.Content.Value(Bytes.utf8(value), ""),
                stamp,
                1,
                KeyState.NEVER,
                0,
                VectorClock.NONE.tick("local"),
                recent);
        worker(number).store(new Row.Entry(Bytes.utf8(key), new Row(stamp, state)));
    }

    Optional<String> violation() {
        return invariants.violation();
    }

    // ---------------------------------------------------------------- what the workers use

    Future<ReplicaResponse> ask(int from, int to, ReplicaRequest request) {
        Promise<ReplicaResponse> promise = Promise.promise();
        travel(
                new Message(from, to, request, Optional.empty()),
                () -> worker(to)
                        .answer(request)
                        .onSuccess(answer -> travel(
                                new Message(to, from, request, Optional.of(answer)),
                                () -> promise.tryComplete(answer))));
        return promise.future();
    }

    private void travel(Message message, Runnable arrive) {
        if (message.from() == message.to()) {
            arrive.run();
        } else if (delayed.test(message)) {
            held.add(arrive);
        } else if (!dropped.test(message)) {
            time.schedule(1, arrive);
        }
    }

    VirtualTime time() {
        return time;
    }

    Mutant mutant() {
        return mutant;
    }

    Invariants invariants() {
        return invariants;
    }

    ConsensusSettings settings() {
        ConsensusSettings.Retention horizons = new ConsensusSettings.Retention(60_000, 3_600_000, 100_000);
        ConsensusSettings.Times times = new ConsensusSettings.Times(20, 200, 8, 300, 2_000, 40, passes, horizons);
        return new ConsensusSettings(
                times, new ConsensusSettings.Limits(8, 100, Long.MAX_VALUE, Integer.MAX_VALUE, 1_000, 100, 100, 10));
    }
}
