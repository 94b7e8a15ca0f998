package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.stream.LongStream;

/** Ends the changes of partitions that have come to their end, and begins others, so many at once. */
final class Moves {

    /** To sort partitions by urgency: the low bits of a long name the partition. */
    private static final int PARTITION_BITS = 20;

    private static final int MOST_LIVE = 0xFF;

    private final PlannerInput outlook;
    private final ReplicaMovePlanner replacing;
    private final PreferredLeaderPlanner leads;

    Moves(PlannerInput outlook, ReplicaMovePlanner replacing, PreferredLeaderPlanner leads) {
        this.outlook = outlook;
        this.replacing = replacing;
        this.leads = leads;
    }

    void end(MapDraft draft) {
        for (int partition = 0; partition < draft.partitionCount(); partition++) {
            PartitionConfig config = draft.config(partition);
            if (config.isJoint()) {
                set(draft, partition, further(partition, config));
            }
        }
    }

    void begin(MapDraft draft, int atOnce) {
        long[] urgent = draft.movingCount() < atOnce ? urgent(draft).sorted().toArray() : new long[0];
        for (int i = 0; i < urgent.length && draft.movingCount() < atOnce; i++) {
            int partition = (int) (urgent[i] & (1 << PARTITION_BITS) - 1);
            WorkerSet voters = draft.config(partition).voters();
            WorkerSet target = replacing.target(partition, voters);
            if (!target.equals(voters)) {
                set(draft, partition, draft.config(partition).beginChange(target));
            }
        }
    }

    /** Partitions that are to be moved, each with how urgent that is in the bits above its number. */
    private LongStream urgent(MapDraft draft) {
        return LongStream.range(0, draft.partitionCount())
                .filter(partition -> !draft.hasNewConfig((int) partition))
                .filter(partition -> isWaiting((int) partition, draft.get((int) partition)))
                .map(partition ->
                        urgency((int) partition, draft.config((int) partition).voters()) << PARTITION_BITS | partition);
    }

    /** Whether a partition has to be moved and waits for its turn. */
    boolean isWaiting(int partition, ClusterMap.Assignment assignment) {
        PartitionConfig config = assignment.config();
        return !config.isJoint() && replacing.isNeeded(partition, config.voters());
    }

    private long urgency(int partition, WorkerSet voters) {
        int live = Math.min(outlook.countUp(voters), MOST_LIVE);
        return (long) replacing.reason(partition, voters).ordinal() * (MOST_LIVE + 1) + live;
    }

    private PartitionConfig further(int partition, PartitionConfig config) {
        if (outlook.canCompleteChange(partition, config)
                && outlook.leavesEnoughReplicas(config, outlook.countUp(config.nextVoters()))) {
            return config.completeChange();
        }
        // who is only silent is waited for
        if (!outlook.isChangeStuck(config)
                && outlook.leavesEnoughReplicas(config, outlook.countNotDown(config.nextVoters()))) {
            return config;
        }
        WorkerSet target = replacing.target(partition, config.voters());
        return target.equals(config.voters()) ? config.abortChange() : config.redirectChange(target);
    }

    private void set(MapDraft draft, int partition, PartitionConfig config) {
        draft.set(partition, config, leads.leaderFor(draft, partition, config));
    }
}
