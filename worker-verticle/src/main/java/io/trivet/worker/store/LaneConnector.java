package io.trivet.worker.store;

import io.trivet.core.data.DatabaseLineage;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.PreparedStatement;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * How a lane gets hold of its database:
 *
 * <ol>
 *   <li>whoever has been replaced stops here, and disturbs nobody;
 *   <li>former sessions of the lane are ended;
 *   <li>the fence is raised, in a transaction of its own: this waits for whatever holds it, and once it has committed
 *       nothing that was begun before can commit any more;
 *   <li>only then something is read, first of all whether this is still the same database.
 * </ol>
 */
final class LaneConnector {
    private static final String RAISE = "update fences set fence = fence + 1 where lane = $1 returning fence, beat";

    static final List<String> COMMIT_STATEMENTS = List.of(
            UpsertSql.ROWS_SQL,
            UpsertSql.ROWS_AND_STATES_SQL,
            DeleteStatement.SQL,
            DroppedRowCleanup.DeletePage.SQL,
            LastSeenStatement.SQL);

    /** A server that vanished answers no more, and nothing else would tell: whoever wants the lane tries again. */
    private static final long TIMEOUT_SECONDS = 60;

    private final StoreContext context;
    private final int lane;
    private final DatabaseLineage known;
    private final List<PgConnection> opened = new ArrayList<>();
    private boolean aborted;

    LaneConnector(StoreContext context, int lane, DatabaseLineage known) {
        this.context = context;
        this.lane = lane;
        this.known = known;
    }

    /** All that a store is made of. */
    record Connected(
            Fence fence,
            DatabaseLineage lineage,
            List<PgConnection> connections,
            Map<String, PreparedStatement> commits,
            Map<String, PreparedStatement> reads,
            Map<String, PreparedStatement> scans,
            Map<Integer, AcceptorStateTable.PartitionState> acceptorStates) {}

    Future<Connected> connect() {
        return open(Labels.commitLabel(lane), context.settings().maxInFlight())
                .compose(this::connect)
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .recover(cause -> {
                    aborted = true;
                    opened.forEach(PostgresConnections::close);
                    return Future.failedFuture(Failures.from(cause));
                });
    }

    private Future<Connected> connect(PgConnection commits) {
        return PostgresServerCheck.requireDurability(commits, context.settings().allowDataLoss())
                .compose(checked -> LineageQuery.requireSameDatabase(commits, known))
                .compose(own -> SessionTakeover.terminateSessions(commits, Labels.lanePrefix(lane)))
                .compose(ended -> Room.requireDiskSpace(commits))
                .compose(room -> raise(commits))
                .compose(fence -> LineageQuery.requireSameDatabase(commits, known)
                        .compose(lineage -> prepare(commits, fence, lineage)));
    }

    private Future<Fence> raise(PgConnection commits) {
        return commits.preparedQuery(RAISE).execute(Tuple.of(lane)).map(lineage -> {
            if (lineage.size() == 0) {
                throw new StoreException(StoreException.Kind.NOT_OURS, "its database knows no lane " + lane);
            }
            Row row = lineage.iterator().next();
            return new Fence(lane, row.getLong("fence"), row.getLong("beat"));
        });
    }

    private Future<Connected> prepare(PgConnection commits, Fence fence, DatabaseLineage lineage) {
        Future<Map<String, PreparedStatement>> forCommits = PostgresConnections.prepare(commits, COMMIT_STATEMENTS);
        Future<Map<String, PreparedStatement>> forReads = open(
                        Labels.readLabel(lane), StoreQueries.READ_STATEMENTS.size())
                .compose(connection -> PostgresConnections.prepare(connection, StoreQueries.READ_STATEMENTS));
        Future<Map<String, PreparedStatement>> forScans = open(
                        Labels.scanLabel(lane), StoreQueries.SCAN_STATEMENTS.size())
                .compose(connection -> PostgresConnections.prepare(connection, StoreQueries.SCAN_STATEMENTS));
        return Future.join(forCommits, forReads, forScans)
                .compose(all -> new FencedQuery.Executor(forScans.result(), fence)
                        .execute(new AcceptorStateTable.LoadQuery(), List.of(Fence.Check.ASKED)))
                .map(acceptorStates -> new Connected(
                        fence,
                        lineage,
                        List.copyOf(opened),
                        forCommits.result(),
                        forReads.result(),
                        forScans.result(),
                        acceptorStates.get(0)));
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
