package io.trivet.worker.store;

import io.trivet.bus.Topics;
import io.trivet.cluster.ClusterMap;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.Row;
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
    public static final int LONGEST_KEY = 1_024;

    private static final int LEAST_PAGE = 2;
    private static final long LIST_BYTES = 1 << 20;
    /** Milliseconds by which the clocks of two leaders may differ, generously. */
    private static final long CLOCKS_APART = 60_000;

    private final Access access;
    private final int lane;
    private final int lanes;
    private final DatabaseLineage found;
    private final List<PgConnection> connections;
    private final Fence fence;
    private final Queries queries;
    private final Pipeline pipeline;
    private final Partitions partitions;
    private final Sweeper sweeper;
    private Optional<StoreFailure> failure = Optional.empty();

    private PostgresStore(Access access, int lane, int lanes, LaneConnector.Connected connected) {
        this.access = access;
        this.lane = lane;
        this.lanes = lanes;
        this.found = connected.found();
        this.connections = connected.connections();
        this.fence = connected.fence();
        this.queries = new Queries(connected.rows(), connected.scans(), fence, access, this::fail);
        this.pipeline = new Pipeline(connected.commits(), fence, access, this::fail);
        this.partitions = Partitions.of(connected.memories(), this::isOwn);
        this.sweeper = new Sweeper(access.timing(), access.settings().sweepRows(), partitions.emptied(), pipeline::add);
        connections.forEach(connection -> connection.closeHandler(closed -> fail(Failures.closed())));
        sweeper.start();
    }

    /**
     * Ends former sessions of this lane, takes its fence, and only then reads what is stored. To be called on the
     * lane's event loop; everything of the store happens there.
     *
     * @param lanes of this process: partition {@code p} is of lane {@code p mod lanes}, and -1 of lane 0
     * @param known this process' own start, with the highest beat that it has told anybody
     */
    public static Future<PostgresStore> connect(Access access, int lane, int lanes, DatabaseLineage known) {
        return new LaneConnector(access, lane, known)
                .connect()
                .map(connected -> new PostgresStore(access, lane, lanes, connected));
    }

    // ---------------------------------------------------------------- facts

    /** How far the database had lived when this store had taken its fence. */
    public DatabaseLineage found() {
        return found;
    }

    /** This lane's beat as of the last statement that has committed: it may be told to others. */
    public long beat() {
        return fence.reached();
    }

    public StoreFigures figures() {
        return pipeline.figures();
    }

    // ---------------------------------------------------------------- what changes something

    @Override
    public Future<CommitResult> commit(Write write) {
        requireOwn(write.partition());
        requireStorable(write);
        return alive(() -> write.removal().isPresent() ? remove(write) : upsert(write));
    }

    private Future<CommitResult> upsert(Write write) {
        Optional<Upserts> open = pipeline.last()
                .filter(Upserts.class::isInstance)
                .map(Upserts.class::cast)
                .filter(last -> last.takes(write));
        Upserts upserts = open.orElseGet(() -> new Upserts(partitions, access.settings()));
        Future<CommitResult> committed = upserts.add(write);
        if (open.isEmpty()) {
            pipeline.add(upserts);
        }
        if (write.clearRows()) {
            int alive = partitions.memory(write.partition()).fill();
            committed.onSuccess(done -> sweeper.emptied(write.partition(), alive));
        }
        return committed;
    }

    private Future<CommitResult> remove(Write write) {
        Optional<Removals> open = pipeline.last()
                .filter(Removals.class::isInstance)
                .map(Removals.class::cast)
                .filter(last -> last.takes(write));
        Removals removals = open.orElseGet(() -> new Removals(access.settings().batchRows()));
        if (open.isEmpty()) {
            pipeline.add(removals);
        }
        return removals.add(write, partitions.memory(write.partition()).fill());
    }

    /** Writes down what this process has seen of the map and of others, if it is newer than what is there. */
    public Future<Void> remember(Optional<ClusterMap> map, Collection<DatabaseLineage> seen) {
        return alive(() -> {
            Remember remember = new Remember(map, List.copyOf(seen));
            pipeline.add(remember);
            return remember.done();
        });
    }

    // ---------------------------------------------------------------- what does not

    @Override
    public Future<Map<Integer, AcceptorState>> recover() {
        return alive(() -> queries.durables(this::isOwn));
    }

    @Override
    public Future<List<Optional<Row>>> read(int partition, List<Bytes> keys) {
        requireOwn(partition);
        return alive(() -> queries.read(new ReadQuery.Keys(partition, keys)));
    }

    @Override
    public Future<List<Long>> digests(int partition) {
        requireOwn(partition);
        return alive(() -> queries.digests(partition));
    }

    @Override
    public Future<ReplicaResponse.KeyPage> listKeys(int partition, int bucket, Bytes after, int limit) {
        requireOwn(partition);
        int most = Math.max(LEAST_PAGE, limit);
        return alive(() -> queries.page(new PageQuery.Wanted(partition, bucket, after, most)));
    }

    @Override
    public Future<Void> checkFence() {
        return alive(queries::fence);
    }

    /**
     * Keys with this prefix after this key, in key order over all these partitions: at most {@code limit}, and not many
     * more bytes of values than a megabyte. What is deleted or has long expired is not among them; whether a key has
     * just expired is for its leader to say.
     */
    public Future<Listed> list(List<Integer> wanted, Bytes prefix, Bytes after, int limit) {
        long past = access.timing().wallClockMillis() - CLOCKS_APART;
        return list(new ListQuery.Wanted(wanted, prefix, after, limit, false, LIST_BYTES, past));
    }

    /** What is stored here and has not expired, with its values if they are wanted. */
    public Future<Listed> browse(List<Integer> wanted, Bytes after, int limit, boolean values) {
        long now = access.timing().wallClockMillis();
        return list(new ListQuery.Wanted(wanted, Bytes.EMPTY, after, limit, values, LIST_BYTES, now));
    }

    private Future<Listed> list(ListQuery.Wanted wanted) {
        wanted.partitions().forEach(this::requireOwn);
        return alive(() -> queries.list(wanted));
    }

    // ---------------------------------------------------------------- the end

    /** Says goodbye to the server. What is under way then has an unknown outcome. */
    public Future<Void> close() {
        fail(Failures.closed());
        return Future.join(connections.stream().map(Connections::close).toList())
                .mapEmpty();
    }

    private void fail(StoreFailure cause) {
        if (failure.isPresent()) {
            return;
        }
        failure = Optional.of(cause);
        sweeper.stop();
        connections.forEach(Connections::close);
        pipeline.drop(cause);
        queries.drop(cause);
    }

    private <T> Future<T> alive(Supplier<Future<T>> question) {
        return failure.isPresent() ? Future.failedFuture(failure.get()) : question.get();
    }

    private boolean isOwn(int partition) {
        return lane == Topics.laneOf(partition, lanes);
    }

    private void requireOwn(int partition) {
        if (!isOwn(partition)) {
            throw new IllegalArgumentException("partition " + partition + " is not of lane " + lane);
        }
    }

    /** Whatever gets past this can be stored: a row that cannot would stop its lane again and again. */
    private static void requireStorable(Write write) {
        for (Row.Entry entry : write.rows()) {
            if (entry.key().length() > LONGEST_KEY) {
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
}
