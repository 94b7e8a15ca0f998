package io.trivet.worker.store;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.memory.PostgresSizes;
import io.trivet.worker.store.connection.OldSessionTerminator;
import io.trivet.worker.store.connection.PostgresConnections;
import io.trivet.worker.store.connection.PostgresServerCheck;
import io.trivet.worker.store.connection.PromotedDatabaseCheck;
import io.trivet.worker.store.connection.StoreContext;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.PreparedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Connects a lane to its database. Safety depends on the order of these steps:
 *
 * <ol>
 *   <li>Check the lineage, so that a replaced process stops before it disturbs its successor.
 *   <li>Run the {@link PromotedDatabaseCheck}.
 *   <li>Terminate the lane's earlier sessions.
 *   <li>Raise the {@link Fence}. From then on, no statement of an earlier connection can commit. Raising it also
 *       waits until a synchronous standby has all earlier commits, including those of the terminated sessions.
 *   <li>Check the lineage again, and the promises. Only then recover the log and read the stored state.
 * </ol>
 */
final class LaneConnector {
    static final List<String> COMMIT_STATEMENTS = List.of(
            UpsertStatement.ROWS_SQL,
            UpsertStatement.LOG_SQL,
            UpsertStatement.ROWS_AND_LOG_SQL,
            UpsertStatement.EVERYTHING_SQL,
            UpsertStatement.CAREFUL_SQL,
            PurgeStatement.SQL,
            PurgeStatement.CAREFUL_SQL,
            DroppedRowCleanup.DeletePage.SQL,
            SaveClusterStateStatement.SQL);

    /** Without a timeout, a server that has vanished would block the attempt forever. */
    private static final long TIMEOUT_SECONDS = 60;

    private final StoreContext context;
    private final int lane;
    private final int lanes;
    private final DatabaseLineage known;
    private final List<PgConnection> opened = new ArrayList<>();
    private boolean aborted;

    LaneConnector(StoreContext context, int lane, int lanes, DatabaseLineage known) {
        this.context = context;
        this.lane = lane;
        this.lanes = lanes;
        this.known = known;
    }

    /** The connections, prepared statements and initial state of a new {@link PostgresStore}. */
    record Connected(
            Fence fence,
            boolean locked,
            List<PgConnection> connections,
            Map<String, PreparedStatement> commits,
            List<Map<String, PreparedStatement>> reads,
            Map<String, PreparedStatement> lists,
            Map<String, PreparedStatement> scans,
            Map<Integer, AcceptorStateTable.PartitionState> acceptorStates) {}

    Future<Connected> connect() {
        return open(OldSessionTerminator.commitLabel(lane), CommitPipeline.MAX_IN_FLIGHT)
                .compose(commits -> PostgresServerCheck.requireSafe(
                                commits, context.settings().database())
                        .compose(checked -> connect(commits, checked.locked())))
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .recover(cause -> {
                    aborted = true;
                    opened.forEach(PostgresConnections::close);
                    return Future.failedFuture(StoreException.from(cause));
                });
    }

    private Future<Connected> connect(PgConnection commits, boolean locked) {
        return LineageQuery.requireSameDatabase(commits, known)
                .compose(own -> PromotedDatabaseCheck.require(
                        commits, context.settings().database()))
                .compose(own -> OldSessionTerminator.terminateSessions(commits, OldSessionTerminator.lanePrefix(lane)))
                .compose(ended -> PostgresServerCheck.requireDiskSpace(commits))
                .compose(checked -> Fence.raise(commits, lane))
                .compose(fence -> LineageQuery.requireSameDatabase(commits, known)
                        .compose(own -> LostPageCheck.checkPartitions(commits))
                        .compose(intact -> new LogTable(lane, commits::preparedQuery).recover(fence.commitCount()))
                        .compose(recovered -> prepare(commits, fence, locked)));
    }

    private Future<Connected> prepare(PgConnection commits, Fence fence, boolean locked) {
        Future<Map<String, PreparedStatement>> forCommits = PostgresConnections.prepare(commits, COMMIT_STATEMENTS);
        CompositeFuture forReads = Future.join(IntStream.range(0, PostgresSizes.READ_CONNECTIONS)
                .mapToObj(each -> openForQueries(OldSessionTerminator.readLabel(lane), StoreQueries.READ_STATEMENTS))
                .toList());
        Future<Map<String, PreparedStatement>> forLists =
                openForQueries(OldSessionTerminator.listLabel(lane), StoreQueries.listStatements(lanes));
        Future<Map<String, PreparedStatement>> forScans =
                openForQueries(OldSessionTerminator.scanLabel(lane), StoreQueries.scanStatements(lanes));
        return Future.join(forCommits, forReads, forLists, forScans)
                .compose(all -> new FencedQuery.Executor(forLists.result(), fence)
                        .of(new AcceptorStateTable.LoadQuery())
                        .apply(List.of(FencedQuery.NO_ARGUMENT)))
                .map(acceptorStates -> new Connected(
                        fence,
                        locked,
                        List.copyOf(opened),
                        forCommits.result(),
                        forReads.list(),
                        forLists.result(),
                        forScans.result(),
                        acceptorStates.get(0)));
    }

    /** One address may lead to several servers. A standby would pass the fence, and then return old rows. */
    private Future<Map<String, PreparedStatement>> openForQueries(String label, List<String> statements) {
        return open(label, statements.size())
                .compose(connection -> PromotedDatabaseCheck.require(
                                connection, context.settings().database())
                        .compose(primary -> PostgresConnections.prepare(connection, statements)));
    }

    private Future<PgConnection> open(String label, int pipelined) {
        return PostgresConnections.open(context, label, pipelined).onSuccess(connection -> {
            opened.add(connection);
            if (aborted) {
                PostgresConnections.close(connection);
            }
        });
    }
}
