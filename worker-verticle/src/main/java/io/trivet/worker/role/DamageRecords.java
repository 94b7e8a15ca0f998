package io.trivet.worker.role;

import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.consensus.protocol.RowDamage;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Remembers the damage in this worker's database. Any thread may use it. */
public final class DamageRecords {
    /** The next leader repairs the partition at once. But a disk that has just lost a row may lose more. */
    static final long IMPAIRED_MILLIS = 600_000;
    /** The scrub reports an unrepairable row again within this time. */
    static final long KEEP_MILLIS = 86_400_000;

    static final int MAX_ROWS = 10_000;

    private final LongSupplier nowMillis;
    private final LongSupplier keysInDoubt;
    private final BooleanSupplier databaseSetAside;
    private final Map<Integer, Long> impairedUntil = new ConcurrentHashMap<>();
    private final Map<RowId, Long> damagedUntil = new ConcurrentHashMap<>();
    private final Map<RowId, Long> unrepairableUntil = new ConcurrentHashMap<>();

    /** The hash bounds the memory. A collision only lowers a count. */
    private record RowId(int partition, int keyHash) {}

    DamageRecords(LongSupplier nowMillis, LongSupplier keysInDoubt, BooleanSupplier databaseSetAside) {
        this.nowMillis = nowMillis;
        this.keysInDoubt = keysInDoubt;
        this.databaseSetAside = databaseSetAside;
    }

    void add(RowDamage damage) {
        if (damage.kind() == RowDamage.Kind.BAD_PAGE) {
            impairedUntil.put(damage.partition(), nowMillis.getAsLong() + KEEP_MILLIS);
            return;
        }
        boolean lasts = damage.kind() == RowDamage.Kind.UNREPAIRABLE;
        impairedUntil.merge(
                damage.partition(), nowMillis.getAsLong() + (lasts ? KEEP_MILLIS : IMPAIRED_MILLIS), Math::max);
        keep(damagedUntil, damage);
        if (lasts) {
            keep(unrepairableUntil, damage);
        }
    }

    private void keep(Map<RowId, Long> rows, RowDamage damage) {
        RowId row = new RowId(damage.partition(), damage.key().hashCode());
        if (rows.size() < MAX_ROWS || rows.containsKey(row)) {
            rows.put(row, nowMillis.getAsLong() + KEEP_MILLIS);
        }
    }

    Set<Integer> impairedPartitions() {
        return Set.copyOf(unexpired(impairedUntil));
    }

    DamageReport report() {
        return new DamageReport(
                unexpired(damagedUntil).size(),
                unexpired(unrepairableUntil).size(),
                keysInDoubt.getAsLong(),
                databaseSetAside.getAsBoolean());
    }

    private <T> Set<T> unexpired(Map<T, Long> entries) {
        long now = nowMillis.getAsLong();
        entries.values().removeIf(until -> until <= now);
        return entries.keySet();
    }
}
