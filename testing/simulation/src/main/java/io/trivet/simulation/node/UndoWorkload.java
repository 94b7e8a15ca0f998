package io.trivet.simulation.node;

import io.trivet.core.backup.BackupSettings;
import io.trivet.core.backup.PartitionMetadataUpdate;
import io.trivet.core.data.Bytes;
import io.trivet.core.undo.HistoryRuleStore;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.VersionCheck;
import java.util.Arrays;

/** Models an operator who turns on the history of all keys during the faults, and repeats that until it succeeds. */
final class UndoWorkload {

    private static final int MAX_INTERVAL_MILLIS = 800;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final BackupSettings settings;
    private final int versions;
    private final long ageMillis;
    private boolean stopped;

    UndoWorkload(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
        int slowdown = cluster.profile().slowdown();
        this.settings = new BackupSettings(1, 100 * slowdown, 10, 10, 10, 500 * slowdown);
        this.versions = random.between(1, 8);
        this.ageMillis = random.oneIn(3) ? random.between(50, 1_000) : VersionCheck.ENDLESS_MILLIS;
    }

    void start() {
        cluster.time()
                .schedule(random.below(MAX_INTERVAL_MILLIS * cluster.profile().slowdown()), () -> {
                    if (!stopped && !cluster.versions().isEnforced()) {
                        SimNode gateway = cluster.pickGateway(random);
                        if (gateway.process().hasMap()) {
                            keep(gateway);
                        }
                        start();
                    }
                });
    }

    /** A new rule needs all replicas, so the operator would try for ever if nobody replaces a lost one. */
    void stop() {
        stopped = true;
    }

    private void keep(SimNode gateway) {
        HistoryRuleStore store = new HistoryRuleStore(gateway::submit);
        int partitions = cluster.map().partitions().size();
        PartitionMetadataUpdate update =
                new PartitionMetadataUpdate(gateway.process().leaders(), gateway.time(), settings, partitions);
        Bytes prefix = Bytes.of(Arrays.copyOf(cluster.key(0).array(), 1));
        store.read()
                .compose(stored -> store.replace(
                        stored, stored.rules().with(prefix, versions, ageMillis), update, settings::patienceMillis))
                .onSuccess(rules -> {
                    cluster.trace().add(() -> gateway + " has enforced " + rules);
                    cluster.versions().onEnforced(rules.all().get(0));
                });
    }
}
