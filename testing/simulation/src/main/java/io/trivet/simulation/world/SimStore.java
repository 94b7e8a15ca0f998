package io.trivet.simulation.world;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.world.SimStoreOptions.Flaw;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Models one lane's fenced connections to a {@link SimDatabase}. As in production, commits are pipelined on one
 * connection, and queries and confirmations use others. The first failure makes the store unusable.
 */
public class SimStore implements ReplicaStorage {
    private final SimStoreOptions options;
    private final SimScheduler time;
    private final SimFence fence;
    private final SimConnection commits;
    private final SimConnection queries;
    private final SimConnection confirmations;
    private Optional<SimStoreException> failure = Optional.empty();

    public SimStore(SimDatabase database, int lane, SimScheduler time, SimLatency latency, SimStoreOptions options) {
        this.options = options;
        this.time = time;
        this.fence = new SimFence(lane, !options.has(Flaw.UNFENCED));
        SimFence onRead = options.has(Flaw.READS_UNFENCED) ? new SimFence(lane, false) : fence;
        SimFence onCommit = options.has(Flaw.COMMITS_UNFENCED) ? new SimFence(lane, false) : fence;
        this.commits = new SimConnection(
                time,
                new SimBackend(database, time, latency, onCommit, !options.has(Flaw.UNSEQUENCED)),
                options.maxInFlight(),
                options.maxBatch(),
                this::fail);
        this.queries = query(new SimBackend(database, time, latency, onRead, true));
        this.confirmations = query(new SimBackend(database, time, latency, fence, true));
    }

    /** Creates a connection that sends all waiting queries in one statement at a time. */
    private SimConnection query(SimBackend backend) {
        return new SimConnection(time, backend, 1, Integer.MAX_VALUE, this::fail);
    }

    /** Takes the fence. This must complete before any other call. */
    public Future<Void> connect() {
        return onCommits(new SimCall<>(this::raise, true));
    }

    private Void raise(SimDatabase database) {
        fence.raise(database);
        return null;
    }

    @Override
    public Future<Map<Integer, AcceptorState>> recover() {
        return transaction(database -> database.rows().recover(this::isOwn));
    }

    @Override
    public Future<CommitResult> commit(Write write) {
        requireOwn(write.partition());
        return onCommits(new SimCall.Commit(write, options.has(Flaw.OVERWRITES)));
    }

    /** Runs a custom transaction in order with the commits. */
    public <T> Future<T> transaction(Function<SimDatabase, T> body) {
        return onCommits(new SimCall<>(body, true));
    }

    @Override
    public Future<List<Optional<Row>>> read(int partition, List<Bytes> keys) {
        return query(partition, database -> database.rows().read(partition, keys));
    }

    @Override
    public Future<ReplicaResponse.RangeDigest> digest(int partition, Bytes from, int limit) {
        return query(partition, database -> database.rows().digest(partition, from, limit));
    }

    @Override
    public Future<ReplicaResponse.KeyPage> listKeys(int partition, KeySelection selection, int limit) {
        return query(partition, database -> database.rows().listKeys(partition, selection, limit));
    }

    @Override
    public Future<ReplicaResponse.RowPage> readRange(int partition, Bytes from, int limit) {
        return query(partition, database -> database.rows().readRange(partition, from, limit));
    }

    @Override
    public Future<Long> settle(int partition, long position) {
        return query(partition, database -> database.settle(partition, position));
    }

    @Override
    public Future<List<KeyExpiry>> earliestExpiries(int partition, List<Bytes> prefixes, int limit) {
        return query(partition, database -> database.rows().earliestExpiries(partition, prefixes, limit));
    }

    @Override
    public Future<ListPage> listRows(int partition, KeySpan span, int limit) {
        return query(partition, database -> database.rows().listRows(partition, span, limit));
    }

    @Override
    public Future<ListPage> list(
            List<Integer> partitions, List<Integer> witnessed, KeySpan span, int limit, long valueBytes) {
        return query(
                (partitions.isEmpty() ? witnessed : partitions).get(0),
                database -> database.rows().list(partitions, witnessed, span, limit, valueBytes));
    }

    @Override
    public Future<Void> saveMap(ClusterMap map) {
        return transaction(database -> {
            database.node().save(map);
            return null;
        });
    }

    @Override
    public Future<Void> checkFence() {
        if (failure.isPresent() || options.fenceOnConfirm()) {
            return ask(confirmations, new SimCall<>(database -> null, false));
        }
        return Future.succeededFuture();
    }

    /** Breaks all connections. Calls in flight fail at once, although they may still commit. */
    public void breakConnection() {
        abandon();
        time.deliver(() -> fail(SimStoreException.CONNECTION_LOST));
    }

    /** Breaks all connections without notifying the process, as when the process has died. */
    public void abandon() {
        commits.backend().sever();
        queries.backend().sever();
        confirmations.backend().sever();
    }

    /** Makes the next statement fail without writing anything. */
    public void failNextCommit() {
        commits.backend().failNext();
    }

    public boolean isDead() {
        return failure.isPresent();
    }

    private <T> Future<T> query(int partition, Function<SimDatabase, T> body) {
        requireOwn(partition);
        // An unreadable row fails only its own call.
        Function<SimDatabase, Future<T>> attempt =
                database -> Future.succeededFuture(database).map(body);
        return ask(queries, new SimCall<>(attempt, false)).compose(result -> result);
    }

    private <T> Future<T> onCommits(SimCall<T> call) {
        return ask(commits, call);
    }

    private <T> Future<T> ask(SimConnection connection, SimCall<T> call) {
        return failure.isPresent() ? Future.failedFuture(failure.get()) : connection.call(call);
    }

    private boolean isOwn(int partition) {
        return options.laneOf(partition) == fence.lane();
    }

    private void requireOwn(int partition) {
        if (!isOwn(partition)) {
            throw new IllegalArgumentException("partition " + partition + " is not in lane " + fence.lane());
        }
    }

    private void fail(SimStoreException cause) {
        if (failure.isEmpty()) {
            failure = Optional.of(cause);
            commits.failAll(cause);
            queries.failAll(cause);
            confirmations.failAll(cause);
        }
    }
}
