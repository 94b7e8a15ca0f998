package io.trivet.simulation.node;

import io.trivet.core.backup.BackupDriver;
import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupSettings;
import io.trivet.core.backup.BackupSink;
import io.trivet.core.backup.BackupTransport;
import io.trivet.core.backup.PartitionMetadataUpdate;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.answer.Selection;
import io.trivet.simulation.answer.ShownPage;
import io.trivet.simulation.history.BackupCut;
import io.trivet.simulation.history.CallResult;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.SimAnswers;
import io.trivet.simulation.workload.TestedCluster;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/** Runs the real {@link BackupDriver} at a node. A complete backup must show the millisecond that it names. */
final class SimBackup implements BackupSink {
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
        long invoked = cluster.nowMicros();
        return new BackupDriver(id, prefix, map.partitions().size(), leaders, this, time, settings)
                .run()
                .onSuccess(result -> check(prefix, invoked, result.momentMillis()))
                .onFailure(cause -> {
                    cluster.answers().addFailure("backup");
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

    private void check(Bytes prefix, long invoked, long wallClockMillis) {
        long micros = (wallClockMillis - time.wallClockMillis() + cluster.time().now()) * 1_000;
        cluster.counters().backups++;
        SortedMap<Bytes, ListedKey> saved = new TreeMap<>(copied);
        updated.forEach((key, item) -> saved.compute(key, (same, earlier) -> item.orElse(null)));
        cluster.trace().add(() -> gateway + " has backed up at " + micros / 1_000 + ": " + saved.values());
        List<ListedKey> items = List.copyOf(saved.values());
        Selection all = Selection.of(prefix.text()).forBackup();
        // A transaction can take effect before the moment and commit after it, so only a search finds its cut.
        cluster.answers()
                .addPage(new AnswerCheck.Request("backup", invoked, cluster.nowMicros(), gateway), pageOf(all, items));
        if (cluster.transactions().isEmpty()) {
            String bursts = TestedCluster.BURST_PREFIX.text();
            List<ListedKey> plain = items.stream()
                    .filter(item -> !item.key().text().startsWith(bursts))
                    .toList();
            AnswerCheck.Request moment = new AnswerCheck.Request("moment of a backup", micros, micros + 999, gateway);
            cluster.answers().addSnapshot(moment, pageOf(all.where(key -> !key.startsWith(bursts)), plain));
        } else {
            addCut(all, items, micros);
        }
    }

    /** The file of a backup does not have the time of a write. */
    private static ShownPage pageOf(Selection selection, List<ListedKey> items) {
        ShownPage page = ShownPage.whole(
                selection,
                SimAnswers.fields(true),
                items.stream().map(SimAnswers::entryOf).toList());
        page.fields().remove("time");
        page.entries().forEach(entry -> entry.fields().remove("time"));
        return page;
    }

    private void addCut(Selection selection, List<ListedKey> items, long micros) {
        SortedMap<Bytes, CallResult> reads = new TreeMap<>();
        IntStream.range(0, cluster.profile().shape().keys())
                .mapToObj(cluster::key)
                .filter(key -> selection.contains(key.text()))
                .forEach(key -> reads.put(key, CallResult.ABSENT));
        items.forEach(item ->
                reads.replace(item.key(), CallResult.seen(item.value().orElseThrow(), item.etag(), item.version())));
        cluster.transactions().orElseThrow().addBackup(new BackupCut(micros, micros + 999, reads));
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
