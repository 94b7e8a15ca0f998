package io.trivet.worker.role;

import io.trivet.core.topology.DiskLevel;
import io.trivet.scheduler.NodeClock;
import io.trivet.transport.message.Impairments;
import java.util.function.BooleanSupplier;

/** Collects the {@link Impairments} of this worker. */
final class WorkerImpairments {
    private final NodeClock clock;
    private final BooleanSupplier isSlow;
    private final DamageRecords damage;
    private volatile DiskLevel disk = DiskLevel.OK;

    WorkerImpairments(NodeClock clock, BooleanSupplier isSlow, DamageRecords damage) {
        this.clock = clock;
        this.isSlow = isSlow;
        this.damage = damage;
    }

    void setDisk(DiskLevel level) {
        disk = level;
    }

    Impairments current() {
        return new Impairments(
                clock.isWrong(), isSlow.getAsBoolean(), damage.impairedPartitions(), disk, damage.report());
    }
}
