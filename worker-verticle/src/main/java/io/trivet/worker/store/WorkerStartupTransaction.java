package io.trivet.worker.store;

import io.trivet.core.FutureSequence;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.upgrade.Release;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The first transaction of a worker process: it raises all fences, counts the start and loads the saved state.
 *
 * <p>These steps must be atomic. Between two transactions, an earlier process could take a fence back. The fences are
 * locked first, as in every write statement, to avoid deadlocks.
 */
final class WorkerStartupTransaction {
    private static final String LANE_COMMITS = "select beat from fences where lane < $1 order by lane";

    private static final String ALL_COMMITS = "select lane, beat from fences";
    private static final String COUNT_START =
            "update node set incarnation = incarnation + 1, nonce = $1, release = $2 returning map";

    private static final String SEEN_LINEAGES = "select * from lives";

    private final PgConnection connection;
    private final int lanes;
    private final Map<Integer, Long> commitCounts = new TreeMap<>();

    WorkerStartupTransaction(PgConnection connection, int lanes) {
        this.connection = connection;
        this.lanes = lanes;
    }

    /**
     * @param nonce must not be zero, which means "no session"
     */
    Future<WorkerDatabase.StartState> execute(long nonce) {
        return connection
                .begin()
                .compose(transaction -> runStatements(nonce)
                        .compose(state -> transaction.commit().map(state)))
                .recover(StoreException::failedFuture);
    }

    private Future<WorkerDatabase.StartState> runStatements(long nonce) {
        return Fence.raiseAll(connection, lanes)
                .compose(raised -> run(ALL_COMMITS)
                        .onSuccess(found -> found.forEach(row -> commitCounts.put(row.getInteger(0), row.getLong(1)))))
                .compose(done -> run(COUNT_START, nonce, Release.OWN.name()))
                .compose(counted -> read(map(counted)));
    }

    /**
     * Call this after {@link #execute} and before any lane starts. If the lane count has changed, a lane's rows may
     * be in any log. This runs outside the transaction, so that a failed attempt keeps its progress.
     */
    Future<Void> recoverLogs() {
        return FutureSequence.forEach(
                        commitCounts.keySet(),
                        lane -> new LogTable(lane, connection::preparedQuery).recover(commitCounts.get(lane)))
                .compose(recovered -> run(UnsettledKeys.SORT_ALL))
                .mapEmpty();
    }

    private Future<WorkerDatabase.StartState> read(Optional<ClusterMap> map) {
        return LineageQuery.read(connection)
                .compose(lineage -> run(LANE_COMMITS, lanes)
                        .compose(laneCommits -> run(SEEN_LINEAGES)
                                .map(seen -> new WorkerDatabase.StartState(
                                        lineage, laneCommits(laneCommits), map, seen(seen)))));
    }

    private Future<RowSet<Row>> run(String sql, Object... parameters) {
        return connection.preparedQuery(sql).execute(Tuple.from(parameters));
    }

    static Optional<ClusterMap> map(RowSet<Row> node) {
        return Optional.ofNullable(node.iterator().next().getBuffer("map"))
                .map(bytes -> ClusterMapCodec.decode(bytes.getBytes()));
    }

    private static List<Long> laneCommits(RowSet<Row> found) {
        List<Long> laneCommits = new ArrayList<>();
        found.forEach(row -> laneCommits.add(row.getLong("beat")));
        return laneCommits;
    }

    private static Map<UUID, DatabaseLineage> seen(RowSet<Row> found) {
        Map<UUID, DatabaseLineage> seen = new HashMap<>();
        found.forEach(row -> seen.put(row.getUUID("identity"), LineageQuery.read(row)));
        return seen;
    }
}
