package io.trivet.simulation.workload;

import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;

/** Remembers the rows that a run has damaged, so that the checkers excuse only what that damage explains. */
public final class DamageLog {

    private record Damage(int worker, int partition, Bytes key, RowStamp lost) {}

    private final Map<Damage, Boolean> repaired = new HashMap<>();

    /** @param lost the stamp of the key's latest write */
    public void add(int worker, int partition, Bytes key, RowStamp lost) {
        repaired.put(new Damage(worker, partition, key, lost), false);
    }

    /** Notes the repairs, given a test for whether a worker stores a good row of a key again. */
    public void onStored(int worker, int partition, BiPredicate<Bytes, RowStamp> isRepaired) {
        repaired.replaceAll((damage, already) -> already
                || damage.worker == worker
                        && damage.partition == partition
                        && isRepaired.test(damage.key, damage.lost));
    }

    public boolean isAllRepaired() {
        return !repaired.containsValue(false);
    }

    WorkerSet damagedWorkers(int partition, Bytes key) {
        return WorkerSet.copyOf(repaired.keySet().stream()
                .filter(damage -> damage.partition == partition && damage.key.equals(key))
                .map(Damage::worker)
                .distinct()
                .toList());
    }

    boolean explains(RowDamage report) {
        return repaired.keySet().stream()
                .anyMatch(damage -> damage.worker == report.worker() && damage.key.equals(report.key()));
    }

    boolean wasDamaged(Bytes key) {
        return repaired.keySet().stream().anyMatch(damage -> damage.key.equals(key));
    }
}
