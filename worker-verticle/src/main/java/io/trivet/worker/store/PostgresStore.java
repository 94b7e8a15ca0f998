package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcResponse;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One lane's fenced connections to its worker's PostgreSQL: one that commits, others for queries. After its first
 * failure it is dead for good, and whoever has it connects another.
 */
public final class PostgresStore implements ReplicaStorage {
    /** In bytes. A longer key might not fit into the index, and a row that cannot be stored would stop its lane. */
    public static final int MAX_KEY_BYTES = 1_024;

    private static final int MIN_PAGE_SIZE = 2;
    private static final long MAX_LIST_BYTES = 1 << 20;
    /** Milliseconds by which the clocks of two leaders may differ, generously. */
    private static final long MAX_CLOCK_SKEW_MILLIS = 60_000;

    private final StoreContext context;
    private final int lane;
    private final int lanes;
    private final DatabaseLineage lineageAtConnect;
    private final List<PgConnection> connections;
    private final Fence fence;
    private final StoreQueries queries;
    private final CommitPipeline pipeline;
    private final AcceptorStateTable acceptorStates;
    private final DroppedRowCleanup cleanup;
    private Optional<StoreException> failure = Optional.empty();

    private PostgresStore(StoreContext context, int lane, int lanes, LaneConnector.Connected connected) {
        this.context = context;
        this.lane = lane;
        this.lanes = lanes;
        this.lineageAtConnect = connected.lineage();
        this.connections = connected.connections();
        this.fence = connected.fence();
        this.queries = new StoreQueries(connected.reads(), connected.scans(), fence, context, this::fail);
        this.pipeline = new CommitPipeline(connected.commits(), fence, context, this::fail);
        this.acceptorStates = AcceptorStateTable.of(connected.acceptorStates(), this::isOwn);
        this.cleanup = new DroppedRowCleanup(
                context.scheduler(),
                context.settings().cleanupRows(),
                acceptorStates.clearedPartitions(),
                pipeline::add);
        connections.forEach(connection -> connection.closeHandler(closed -> fail(Failures.closed())));
        cleanup.start();
    }

    /**
     * Ends former sessions of this lane, takes its fence, and only then reads what is stored. To be called on the
     * lane's event loop; everything of the store happens there.
     *
     * @param lanes of this process: partition {@code p} is of lane {@code p mod lanes}, and -1 of lane 0
     * @param known this process' own start, with the highest beat that it has told anybody
     */
    public static Future<PostgresStore> connect(StoreContext context, int lane, int lanes, DatabaseLineage known) {
        return new LaneConnector(context, lane, known)
                .connect()
                .map(connected -> new PostgresStore(context, lane, lanes, connected));
    }

    // ---------------------------------------------------------------- facts

    /** How far the database had lived when this store had taken its fence. */
    public DatabaseLineage lineageAtConnect() {
        return lineageAtConnect;
    }

    /** This lane's beat as of the last statement that has committed: it may be told to others. */
    public long commitCount() {
        return fence.commitCount();
    }

    public Stats stats() {
        return pipeline.stats();
    }

    // ---------------------------------------------------------------- what changes something

    @Override
    public Future<CommitResult> commit(Write write) {
        requireOwn(write.partition());
        requireStorable(write);
        return unlessFailed(() -> write.removal().isPresent() ? remove(write) : upsert(write));
    }

    private Future<CommitResult> upsert(Write write) {
        Optional<UpsertStatement> open = pipeline.lastWaiting()
                .filter(UpsertStatement.class::isInstance)
                .map(UpsertStatement.class::cast)
                .filter(last -> last.canAdd(write));
        UpsertStatement statement = open.orElseGet(() -> new UpsertStatement(acceptorStates, context.settings()));
        Future<CommitResult> committed = statement.add(write);
        if (open.isEmpty()) {
            pipeline.add(statement);
        }
        if (write.clearRows()) {
            int generation = acceptorStates.get(write.partition()).generation();
            committed.onSuccess(done -> cleanup.onCleared(write.partition(), generation));
        }
        return committed;
    }

    private Future<CommitResult> remove(Write write) {
        Optional<DeleteStatement> open = pipeline.lastWaiting()
                .filter(DeleteStatement.class::isInstance)
                .map(DeleteStatement.class::cast)
                .filter(last -> last.canAdd(write));
        DeleteStatement statement =
                open.orElseGet(() -> new DeleteStatement(context.settings().batchRows()));
        if (open.isEmpty()) {
            pipeline.add(statement);
        }
        return statement.add(write, acceptorStates.get(write.partition()).generation());
    }

    /** Writes down what this process has seen of the map and of others, if it is newer than what is there. */
    public Future<Void> saveLastSeen(Optional<ClusterMap> map, Collection<DatabaseLineage> seen) {
        return unlessFailed(() -> {
            LastSeenStatement statement = new LastSeenStatement(map, List.copyOf(seen));
            pipeline.add(statement);
            return statement.done();
        });
    }

    // ---------------------------------------------------------------- what does not

    @Override
    public Future<Map<Integer, AcceptorState>> recover() {
        return unlessFailed(() -> queries.loadAcceptorStates(this::isOwn));
    }

    @Override
    public Future<List<Optional<Row>>> read(int partition, List<Bytes> keys) {
        requireOwn(partition);
        return unlessFailed(() -> queries.read(new ReadQuery.Keys(partition, keys)));
    }

    @Override
    public Future<List<Long>> digests(int partition) {
        requireOwn(partition);
        return unlessFailed(() -> queries.digests(partition));
    }

    @Override
    public Future<ReplicaResponse.KeyPage> listKeys(int partition, int bucket, Bytes after, int limit) {
        requireOwn(partition);
        int pageSize = Math.max(MIN_PAGE_SIZE, limit);
        return unlessFailed(() -> queries.page(new KeyPageQuery.Request(partition, bucket, after, pageSize)));
    }

    @Override
    public Future<Void> checkFence() {
        return unlessFailed(queries::checkFence);
    }

    /**
     * Keys with this prefix after this key, in key order over all these partitions: at most {@code limit}, and not many
     * more bytes of values than a megabyte. What is deleted or has long expired is not among them; whether a key has
     * just expired is for its leader to say.
     */
    public Future<ListPage> list(List<Integer> wanted, Bytes prefix, Bytes after, int limit) {
        long past = context.scheduler().wallClockMillis() - MAX_CLOCK_SKEW_MILLIS;
        return list(new ListQuery.Request(wanted, prefix, after, limit, false, MAX_LIST_BYTES, past));
    }

    /** What is stored here and has not expired, with its values if they are wanted. */
    public Future<ListPage> listUnexpired(List<Integer> wanted, Bytes after, int limit, boolean values) {
        long now = context.scheduler().wallClockMillis();
        return list(new ListQuery.Request(wanted, Bytes.EMPTY, after, limit, values, MAX_LIST_BYTES, now));
    }

    private Future<ListPage> list(ListQuery.Request wanted) {
        wanted.partitions().forEach(this::requireOwn);
        return unlessFailed(() -> queries.list(wanted));
    }

    // ---------------------------------------------------------------- the end

    /** Says goodbye to the server. What is under way then has an unknown outcome. */
    public Future<Void> close() {
        fail(Failures.closed());
        return Future.join(connections.stream().map(PostgresConnections::close).toList())
                .mapEmpty();
    }

    private void fail(StoreException cause) {
        if (failure.isPresent()) {
            return;
        }
        failure = Optional.of(cause);
        cleanup.stop();
        connections.forEach(PostgresConnections::close);
        pipeline.failAll(cause);
        queries.failAll(cause);
    }

    private <T> Future<T> unlessFailed(Supplier<Future<T>> request) {
        return failure.isPresent() ? Future.failedFuture(failure.get()) : request.get();
    }

    private boolean isOwn(int partition) {
        return lane == EventBusAddresses.laneOf(partition, lanes);
    }

    private void requireOwn(int partition) {
        if (!isOwn(partition)) {
            throw new IllegalArgumentException("partition " + partition + " is not of lane " + lane);
        }
    }

    /** Whatever gets past this can be stored: a row that cannot would stop its lane again and again. */
    private static void requireStorable(Write write) {
        for (Row.Entry entry : write.rows()) {
            if (entry.key().length() > MAX_KEY_BYTES) {
                throw new IllegalArgumentException("a key of " + entry.key().length() + " bytes");
            }
        }
        boolean more = write.clearRows()
                || write.acceptorState().isPresent()
                || !write.rows().isEmpty();
        if (write.removal().isPresent() && more) {
            throw new IllegalArgumentException("a removal is a write of its own");
        }
    }

    /**
     * A page of a list.
     *
     * @param more whether there are keys after the last one
     */
    public record ListPage(List<RpcResponse.ListedKey> items, boolean more) {
        public ListPage {
            items = List.copyOf(items);
        }
    }

    /**
     * What one store has done and what waits in it, as of one moment. The counts begin anew with each connection.
     *
     * @param statements that have committed
     * @param writes that were in them
     * @param rows that were in them
     * @param lastCommitMicros of the last one, from sending to answer
     * @param totalCommitMicros of all of them together
     * @param inFlight statements sent and not answered
     * @param waiting writes that are in no statement yet
     * @param waitingBytes of their keys and values, about
     */
    public record Stats(
            long statements,
            long writes,
            long rows,
            long lastCommitMicros,
            long totalCommitMicros,
            int inFlight,
            int waiting,
            long waitingBytes) {}
}
