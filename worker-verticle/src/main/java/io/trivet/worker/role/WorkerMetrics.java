package io.trivet.worker.role;

import io.trivet.telemetry.Metrics;
import io.trivet.worker.store.PostgresStore;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Registers a worker's metrics. A scrape only reads values that the event loops have already published. */
public final class WorkerMetrics {
    private static final double MICROS_PER_SECOND = 1e6;

    private WorkerMetrics() {}

    /**
     * @param state is empty until the worker has reached its database for the first time
     */
    public static void registerStoreUp(Metrics metrics, Supplier<Optional<WorkerState>> state) {
        metrics.gauge(
                "store.up",
                "1 while this worker serves from its PostgreSQL; 0 while that is down, stalled or not yet verified",
                () -> state.get().filter(WorkerState::isStoreUsable).isPresent() ? 1 : 0);
    }

    public static void registerWorker(Metrics metrics, WorkerState state) {
        metrics.gauge(
                "leaderships",
                "Partitions that this worker leads",
                () -> state.ledPartitions().size());
        metrics.gauge(
                "leaderships.verified",
                "Partitions that this worker leads and has checked against a majority of the replicas",
                state::verifiedPartitions);
        metrics.gauge(
                "store.estimated.keys",
                "Estimated number of keys in this worker's replicas; may include deleted keys",
                () -> state.storeReport().keys());
        metrics.gauge(
                "store.size.bytes",
                "Disk space of this worker's keys and values, including indexes",
                () -> state.storeReport().bytes());
        metrics.gauge("store.buffers.bytes", "Size of PostgreSQL's shared buffers", state::bufferBytes);
        metrics.gauge(
                "tombstones",
                "Tombstones of deleted keys that the last sweeps have left in the partitions that this worker leads",
                state::tombstones);
    }

    public static void registerDamage(Metrics metrics, DamageRecords damage) {
        metrics.gauge(
                "rows.damaged",
                "Damaged rows that were found in this worker's database in the last day; at most 10,000",
                () -> damage.report().rows());
        metrics.gauge(
                "rows.unrepairable",
                "Damaged rows in this worker's database that only a refill can repair",
                () -> damage.report().unrepairableRows());
        metrics.gauge(
                "keys.in.doubt",
                "Keys that this leader cannot serve, because a replica is damaged and too few others answer",
                () -> damage.report().keysInDoubt());
        metrics.gauge(
                "store.set.aside",
                "1 after this worker has refilled itself, until you delete its damaged database",
                () -> damage.report().databaseSetAside() ? 1 : 0);
    }

    public static void registerLane(Metrics metrics, LaneLoop lane, WorkerState state) {
        String[] label = {"storage_thread", Integer.toString(lane.index())};
        registerLeaders(metrics, lane.counters(), label);
        registerStore(metrics, lane.index(), state, label);
    }

    private static void registerLeaders(Metrics metrics, LaneEvents.Counters counters, String[] label) {
        metrics.functionCounter(
                "failovers",
                "Times that this worker became leader in place of a preferred leader, without a handover",
                counters.failovers()::sum,
                label);
        metrics.functionCounter(
                "rows.committed",
                "Rows that this worker, as leader, has stored on a majority of the replicas, without intents",
                counters.rowsCommitted()::sum,
                label);
        metrics.functionCounter(
                "intents.overdue",
                "Times that a transaction blocked a key for too long, because its gateway was slow or had died",
                counters.overdueIntents()::sum,
                label);
        metrics.functionCounter(
                "lists.cached",
                "Pages of lists that this worker, as leader, has served from a folder in its memory",
                counters.cachedLists()::sum,
                label);
        metrics.functionCounter(
                "lists.uncached",
                "Pages of lists that this worker, as leader, has served from PostgreSQL",
                counters.uncachedLists()::sum,
                label);
        metrics.functionCounter(
                "rows.purged",
                "Tombstones of deleted keys that this worker has purged as leader",
                counters.rowsPurged()::sum,
                label);
    }

    private static void registerStore(Metrics metrics, int lane, WorkerState state, String[] label) {
        metrics.functionCounter(
                "store.statements",
                "Write statements that PostgreSQL has committed since the last connect",
                storeStat(state, lane, PostgresStore.Stats::statements),
                label);
        metrics.functionCounter(
                "store.rows",
                "Rows in the write statements that PostgreSQL has committed since the last connect",
                storeStat(state, lane, PostgresStore.Stats::rows),
                label);
        metrics.functionCounter(
                "store.commit.seconds",
                "Time from sending until the commit, summed over the write statements since the last connect",
                storeStat(state, lane, stats -> stats.totalCommitMicros() / MICROS_PER_SECOND),
                label);
        metrics.gauge(
                "store.waiting.writes",
                "Writes that are waiting to be sent to PostgreSQL",
                storeStat(state, lane, PostgresStore.Stats::waiting),
                label);
        metrics.gauge(
                "store.waiting.bytes",
                "Approximate size of the writes that are waiting to be sent to PostgreSQL",
                storeStat(state, lane, PostgresStore.Stats::waitingBytes),
                label);
    }

    private static DoubleSupplier storeStat(WorkerState state, int lane, ToDoubleFunction<PostgresStore.Stats> stat) {
        return () -> state.storeStats(lane).map(stat::applyAsDouble).orElse(0.0);
    }
}
