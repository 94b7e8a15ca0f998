package io.trivet.simulation.node;

import io.trivet.core.backup.BackupDriver;
import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupSettings;
import io.trivet.core.backup.BackupSink;
import io.trivet.core.backup.BackupTransport;
import io.trivet.core.backup.PartitionMetadataUpdate;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.history.BackupCut;
import io.trivet.simulation.history.CallHistory;
import io.trivet.simulation.history.CallResult;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Runs the real {@link BackupDriver} at a node. A complete backup enters the history as a read of each
 * key in the millisecond that the backup names. So the check for linearizability also checks the backup.
 */
final class SimBackup implements BackupSink {
    /** Leaders with different clocks may disagree about a key that expires this soon. */
    private static final long EXPIRY_MARGIN_MILLIS = 100;

    private final NodeCluster cluster;
    private final SimNode gateway;
    private final SimScheduler time;
    private final BackupTransport leaders;
    private final BackupSettings settings;
    private final ClusterMap map;
    private final Map<Bytes, ListedKey> copied = new HashMap<>();
    private final Map<Bytes, Optional<ListedKey>> updated = new HashMap<>();

    SimBackup(NodeCluster cluster, SimNode gateway, BackupSettings settings) {
        this.cluster = cluster;
        this.gateway = gateway;
        this.time = gateway.time();
        this.leaders = gateway.process().leaders();
        this.settings = settings;
        this.map = cluster.map();
    }

    Future<BackupDriver.Result> run(SeededRandom random) {
        UUID id = new UUID(0, random.nextLong());
        Bytes prefix = random.oneIn(6) ? cluster.key(cluster.transactions().isPresent() ? 1 : 0) : Bytes.EMPTY;
        return new BackupDriver(id, prefix, map.partitions().size(), leaders, this, time, settings)
                .run()
                .onSuccess(result -> addToHistory(prefix, result.momentMillis()))
                .onFailure(cause -> {
                    if (!(cause instanceof BackupDriver.FailedException)) {
                        cluster.invariants().report("a backup failed with " + cause);
                    }
                });
    }

    void raiseFencingFloor(long floor) {
        new PartitionMetadataUpdate(leaders, time, settings, map.partitions().size())
                .run(new BackupRequest.Step.RaiseFencingFloor(floor), settings.patienceMillis())
                .onSuccess(raised -> cluster.fencing().onFloorRaised(floor));
    }

    private void addToHistory(Bytes prefix, long wallClockMillis) {
        long micros = (wallClockMillis - time.wallClockMillis() + cluster.time().now()) * 1_000;
        cluster.counters().backups++;
        SortedMap<Bytes, CallResult> reads = new TreeMap<>();
        for (int number = 0; number < cluster.profile().shape().keys(); number++) {
            Bytes key = cluster.key(number);
            Optional<ListedKey> saved = updated.getOrDefault(key, Optional.ofNullable(copied.get(key)));
            cluster.trace().add(() -> gateway + " has backed up " + key + " at " + micros / 1_000 + ": " + saved);
            if (!key.startsWith(prefix)) {
                saved.ifPresent(item -> cluster.invariants().report("a backup of " + prefix + " contains " + key));
            } else if (saved.isEmpty() || saved.get().expiresAt() > wallClockMillis + EXPIRY_MARGIN_MILLIS) {
                reads.put(
                        key,
                        saved.map(item -> CallResult.seen(item.value().orElseThrow(), item.etag(), item.version()))
                                .orElse(CallResult.ABSENT));
            }
        }
        if (cluster.transactions().isPresent()) {
            // A transaction can take effect before the moment and commit after it. So a backup is not a read of all
            // keys.
            cluster.transactions().get().addBackup(new BackupCut(micros, micros + 999, reads));
            return;
        }
        CallHistory history = cluster.history();
        reads.forEach((key, read) -> history.finish(
                history.begin(key, OperationId.NONE, new Operation.Action.Get(), Precondition.NONE, micros),
                read,
                micros + 999));
    }

    @Override
    public void copied(int partition, List<ListedKey> values) {
        for (ListedKey item : values) {
            if (copied.put(item.key(), item) != null) {
                cluster.invariants().report("a backup has copied " + item.key() + " twice");
            }
        }
    }

    @Override
    public void updated(int partition, List<ListedKey> values, List<Bytes> deleted) {
        values.forEach(item -> updated.put(item.key(), Optional.of(item)));
        deleted.forEach(key -> updated.put(key, Optional.empty()));
    }

    @Override
    public void discard(int partition) {
        copied.keySet().removeIf(key -> map.partitionOf(key.array()) == partition);
        updated.keySet().removeIf(key -> map.partitionOf(key.array()) == partition);
    }

    @Override
    public Future<Void> ready() {
        return Future.succeededFuture();
    }
}
