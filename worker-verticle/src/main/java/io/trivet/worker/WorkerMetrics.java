package io.trivet.worker;

import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.ClusterMembership;
import io.trivet.telemetry.Metrics;
import io.trivet.worker.store.PostgresStore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/** A worker's figures. What they show was put together by its event loops; scrapes only read it. */
final class WorkerMetrics {
    private WorkerMetrics() {}

    static void registerWorker(Metrics metrics, WorkerState state, ClusterMembership membership) {
        metrics.gauge("leaderships", "Partitions that this worker leads", state, WorkerState::leadershipCount);
        metrics.gauge(
                "leaderships.verified",
                "Led partitions whose data has been compared with a quorum",
                state,
                WorkerState::verifiedPartitions);
        metrics.gauge(
                "partitions.under.replicated",
                "Partitions led by this worker that have too few live replicas",
                state,
                own -> membership
                        .maps()
                        .newest()
                        .map(map -> countUnderReplicated(map, own, membership))
                        .orElse(0L));
    }

    private static long countUnderReplicated(ClusterMap map, WorkerState state, ClusterMembership membership) {
        return state.ledPartitions().stream()
                .filter(partition ->
                        partition >= 0 && partition < map.partitions().size())
                .filter(partition -> map.config(partition).voters().stream()
                                .filter(worker -> !membership.nodeList().isWorkerSilent(worker))
                                .count()
                        < map.replicationFactor())
                .count();
    }

    static void registerLane(Metrics metrics, int lane, LaneEvents.Counters counters, WorkerState state) {
        String[] label = {"lane", Integer.toString(lane)};
        count(
                metrics,
                "leaderships.started",
                "Times that this worker became the leader of a partition",
                counters.leadershipsStarted(),
                label);
        count(
                metrics,
                "leaderships.ended",
                "Leaderships of this lane that are over",
                counters.leadershipsEnded(),
                label);
        count(metrics, "rows.committed", "Rows that a quorum has stored", counters.rowsCommitted(), label);
        count(metrics, "rows.purged", "Tombstones that were forgotten", counters.rowsPurged(), label);
        count(
                metrics,
                "rows.conflicting",
                "Different rows with the same version; above 0 means damaged data or a bug",
                counters.rowConflicts(),
                label);
        counted(
                metrics,
                "store.statements",
                "Statements that have committed",
                state,
                lane,
                PostgresStore.Stats::statements);
        counted(
                metrics,
                "store.rows",
                "Rows in statements that have committed",
                state,
                lane,
                PostgresStore.Stats::rows);
        gauge(
                metrics,
                "store.commit.micros",
                "The last commit, from sending to answer",
                state,
                lane,
                PostgresStore.Stats::lastCommitMicros);
        gauge(metrics, "store.waiting", "Writes that wait for PostgreSQL", state, lane, PostgresStore.Stats::waiting);
        gauge(
                metrics,
                "store.waiting.bytes",
                "Bytes of the writes that wait for PostgreSQL",
                state,
                lane,
                PostgresStore.Stats::waitingBytes);
    }

    private static void count(Metrics metrics, String name, String help, LongAdder adder, String... labels) {
        metrics.functionCounter(name, help, adder, LongAdder::sum, labels);
    }

    private static void counted(
            Metrics metrics,
            String name,
            String help,
            WorkerState state,
            int lane,
            ToLongFunction<PostgresStore.Stats> figure) {
        metrics.functionCounter(name, help, state, of(lane, figure), "lane", Integer.toString(lane));
    }

    private static void gauge(
            Metrics metrics,
            String name,
            String help,
            WorkerState state,
            int lane,
            ToLongFunction<PostgresStore.Stats> figure) {
        metrics.gauge(name, help, state, of(lane, figure), "lane", Integer.toString(lane));
    }

    private static ToDoubleFunction<WorkerState> of(int lane, ToLongFunction<PostgresStore.Stats> figure) {
        return state -> state.storeStats(lane).map(figure::applyAsLong).orElse(0L);
    }
}
