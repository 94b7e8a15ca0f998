package io.trivet.transport.message;

import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.topology.DiskLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The reasons why other workers should lead instead of this worker. An impaired worker still votes. It also leads
 * whenever no other replica can, so an impairment never leaves a partition without a leader.
 *
 * @param damagedPartitions the partitions with recent or unrepairable damage on this worker
 * @param disk only an exhausted disk keeps the worker from leading
 * @param damage only informs the operator
 */
public record Impairments(
        boolean wrongClock, boolean slow, Set<Integer> damagedPartitions, DiskLevel disk, DamageReport damage) {
    public static final Impairments NONE = new Impairments(false, false, Set.of(), DiskLevel.OK, DamageReport.NONE);

    public boolean affect(int partition) {
        return wrongClock || slow || disk == DiskLevel.EXHAUSTED || damagedPartitions.contains(partition);
    }

    /** Returns the reasons for an operator, or an empty text. The disk has its own reports. */
    public String describe(boolean catchingUp) {
        List<String> reasons = new ArrayList<>();
        if (wrongClock) {
            reasons.add("its clock is wrong");
        }
        if (slow) {
            reasons.add("it is much slower than the other workers");
        }
        if (!damagedPartitions.isEmpty()) {
            reasons.add("its database has had damage in " + damagedPartitions.size() + " of its partitions");
        }
        if (catchingUp) {
            reasons.add("it is catching up on missed writes");
        }
        return String.join(", and ", reasons);
    }
}
