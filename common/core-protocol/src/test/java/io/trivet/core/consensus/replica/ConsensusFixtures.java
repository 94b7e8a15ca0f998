package io.trivet.core.consensus.replica;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.SelfCheckFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Factories and test doubles for the replication protocol. */
public final class ConsensusFixtures {
    public static final long WALL_CLOCK = 1_700_000_000_000L;

    private ConsensusFixtures() {}

    public static OperationId id(long millisAfterWallClock) {
        return OperationId.of(WALL_CLOCK + millisAfterWallClock, 1, 2);
    }

    /** Operations with equal actions and preconditions get the same fingerprint. */
    public static Operation operation(OperationId id, String key, Operation.Action action, Precondition condition) {
        int fingerprint = 31 * action.hashCode() + condition.hashCode();
        return new Operation(id, Bytes.utf8(key), action, condition, fingerprint, 9, OperationId.NONE, Author.UNKNOWN);
    }

    public static ClusterMap map(int preferredLeader) {
        return map(preferredLeader, 1);
    }

    /** Creates a map in epoch 1. Workers 1 to 3 hold all partitions and are the map voters. */
    static ClusterMap map(int preferredLeader, int partitions) {
        PartitionConfig config = PartitionConfig.of(1, WorkerSet.of(1, 2, 3));
        List<WorkerInfo> workers =
                IntStream.rangeClosed(1, 3).mapToObj(ConsensusFixtures::worker).toList();
        return ClusterMap.initial(
                new UUID(1, 2),
                3,
                workers,
                Collections.nCopies(partitions, new ClusterMap.Assignment(config, preferredLeader)),
                config);
    }

    private static WorkerInfo worker(int number) {
        return new WorkerInfo(
                number, new UUID(7, number), "w" + number, 1, 0, WorkerInfo.State.ACTIVE, "host:9000", "");
    }

    /** Creates an environment without randomness. */
    public static ReplicaEnvironment environment(
            int self, ReplicaClient client, Scheduler scheduler, ConsensusSettings settings) {
        return environment(self, client, scheduler, settings, new SelfCheckFailures.Listener());
    }

    static ReplicaEnvironment environment(
            int self,
            ReplicaClient client,
            Scheduler scheduler,
            ConsensusSettings settings,
            ConsensusListener listener) {
        return new ReplicaEnvironment(self, 70 + self, client, scheduler, () -> 0, settings, listener);
    }

    /** Creates an environment for worker 1 in which every request fails. */
    public static ReplicaEnvironment isolatedEnvironment(Scheduler scheduler, ConsensusSettings settings) {
        return environment(1, (worker, request) -> Future.failedFuture("no replica is reachable"), scheduler, settings);
    }

    static PromiseCheck promiseCheck() {
        Function<String, Throwable> report = facts -> {
            new SelfCheckFailures.Listener().onViolation(facts);
            return new IllegalStateException(facts);
        };
        return new PromiseCheck(new HashMap<>(), report, report);
    }

    /** A scheduler whose clock moves only when the test advances it. */
    public static final class ManualScheduler implements Scheduler {
        private record Task(long at, Runnable work) {}

        private final List<Task> tasks = new ArrayList<>();
        private long now = 1_000;

        @Override
        public long nowMillis() {
            return now;
        }

        @Override
        public long wallClockMillis() {
            return WALL_CLOCK + now;
        }

        @Override
        public Cancellable schedule(long millis, Runnable work) {
            Task task = new Task(now + millis, work);
            tasks.add(task);
            return () -> tasks.remove(task);
        }

        @Override
        public void runAtEndOfTurn(Runnable task) {
            schedule(0, task);
        }

        public void advance(long millis) {
            long until = now + millis;
            for (Optional<Task> next = dueBy(until); next.isPresent(); next = dueBy(until)) {
                tasks.remove(next.get());
                now = Math.max(now, next.get().at());
                next.get().work().run();
            }
            now = until;
        }

        /** Moves the clock without running tasks, as in a frozen process. They run at the next {@link #advance}. */
        public void stall(long millis) {
            now += millis;
        }

        private Optional<Task> dueBy(long until) {
            return tasks.stream().filter(task -> task.at() <= until).min(Comparator.comparingLong(Task::at));
        }
    }

    /** A storage that applies calls immediately, but can hold back or fail their results. */
    public static class DelayedStorage implements ReplicaStorage {
        final List<List<Bytes>> expiryQueries = new ArrayList<>();
        private final ReplicaStorage storage;
        private final List<Runnable> held = new ArrayList<>();
        final List<Object> written = new ArrayList<>();
        private boolean holding;
        private boolean failing;

        public DelayedStorage(ReplicaStorage storage) {
            this.storage = storage;
        }

        public void hold() {
            holding = true;
        }

        /** Makes all later calls fail. */
        public void fail() {
            failing = true;
        }

        public void release() {
            holding = false;
            List<Runnable> answers = List.copyOf(held);
            held.clear();
            answers.forEach(Runnable::run);
        }

        private <T> Future<T> later(Future<T> done) {
            if (failing) {
                return Future.failedFuture("the connection is lost");
            }
            if (!holding) {
                return done;
            }
            Promise<T> promise = Promise.promise();
            held.add(() -> done.onComplete(promise));
            return promise.future();
        }

        @Override
        public Future<Map<Integer, AcceptorState>> recover() {
            return later(storage.recover());
        }

        @Override
        public Future<CommitResult> commit(Write write) {
            written.add(write);
            return later(storage.commit(write));
        }

        @Override
        public Future<List<Optional<Row>>> read(int partition, List<Bytes> keys) {
            return later(storage.read(partition, keys));
        }

        @Override
        public Future<ReplicaResponse.RangeDigest> digest(int partition, Bytes from, int limit) {
            return later(storage.digest(partition, from, limit));
        }

        @Override
        public Future<ReplicaResponse.KeyPage> listKeys(int partition, KeySelection selection, int limit) {
            return later(storage.listKeys(partition, selection, limit));
        }

        @Override
        public Future<ReplicaResponse.RowPage> readRange(int partition, Bytes from, int limit) {
            return later(storage.readRange(partition, from, limit));
        }

        @Override
        public Future<Long> settle(int partition, long position) {
            return later(storage.settle(partition, position));
        }

        @Override
        public Future<List<KeyExpiry>> earliestExpiries(int partition, List<Bytes> prefixes, int limit) {
            expiryQueries.add(prefixes);
            return later(storage.earliestExpiries(partition, prefixes, limit));
        }

        @Override
        public Future<ListPage> listRows(int partition, KeySpan span, int limit) {
            return later(storage.listRows(partition, span, limit));
        }

        @Override
        public Future<ListPage> list(
                List<Integer> partitions, List<Integer> witnessed, KeySpan span, int limit, long valueBytes) {
            return later(storage.list(partitions, witnessed, span, limit, valueBytes));
        }

        @Override
        public Future<Void> checkFence() {
            return later(storage.checkFence());
        }

        @Override
        public Future<Void> saveMap(ClusterMap map) {
            written.add(map);
            return later(storage.saveMap(map));
        }
    }
}
