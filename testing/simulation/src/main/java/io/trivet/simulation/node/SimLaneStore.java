package io.trivet.simulation.node;

import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.world.SimDatabase;
import io.trivet.simulation.world.SimLatency;
import io.trivet.simulation.world.SimNodeRow;
import io.trivet.simulation.world.SimStore;
import io.trivet.simulation.world.SimStoreOptions;
import io.trivet.worker.store.LaneStore;
import io.trivet.worker.store.PostgresStore;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Adds the calls of the real worker to a {@link SimStore}. */
final class SimLaneStore extends SimStore implements LaneStore {
    private static final PostgresStore.Stats FAST = new PostgresStore.Stats(0, 0, 500, 0, 0, 0, 0);

    private final AtomicLong commits;
    private final Consumer<Future<?>> onCommitSent;

    /** @param commits counts the confirmed commits of this lane, over all its connections */
    SimLaneStore(
            SimDatabase database,
            int lane,
            SimScheduler time,
            SimLatency latency,
            SimStoreOptions options,
            AtomicLong commits,
            Consumer<Future<?>> onCommitSent) {
        super(database, lane, time, latency, options);
        this.commits = commits;
        this.onCommitSent = onCommitSent;
    }

    @Override
    public Future<CommitResult> commit(Write write) {
        Future<CommitResult> sent = super.commit(write);
        onCommitSent.accept(sent);
        return sent.map(result -> {
            commits.incrementAndGet();
            return result;
        });
    }

    /** Changes with each commit, so that every run has both kinds of load before a write. */
    @Override
    public boolean hasSlowReads() {
        return commits.get() % 2 == 1;
    }

    @Override
    public long commitCount() {
        return commits.get();
    }

    @Override
    public PostgresStore.Stats stats() {
        return FAST;
    }

    @Override
    public Future<Void> saveMap(ClusterMap map) {
        return saveLastSeen(Optional.of(map), List.of());
    }

    @Override
    public Future<Void> saveLastSeen(Optional<ClusterMap> map, Collection<DatabaseLineage> seen) {
        return transaction(database -> {
            SimNodeRow row = database.node();
            long savedVersion = row.map.map(ClusterMap::version).orElse(0L);
            map.filter(next -> next.version() > savedVersion).ifPresent(row::save);
            seen.forEach(lineage -> row.seenLineages.merge(lineage.identity(), lineage, DatabaseLineage::merge));
            return null;
        });
    }

    @Override
    public Future<Void> queryFence() {
        return checkFence();
    }

    @Override
    public Future<ListPage> listUnexpired(List<Integer> partitions, Bytes after, int limit, boolean values) {
        return Future.failedFuture("no simulated client lists the rows of one worker");
    }

    @Override
    public Future<Void> close() {
        breakConnection();
        return Future.succeededFuture();
    }
}
