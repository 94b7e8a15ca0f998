package io.trivet.core.topology;

/**
 * Where a partition is to be, without the epochs that lead there.
 *
 * @param primary one of the workers, or {@link #NO_LEADER} where there is none
 */
public record PartitionPlacement(WorkerSet workers, int preferredLeader) {

    public static final int NO_LEADER = -1;

    private static final PartitionPlacement NONE = new PartitionPlacement(WorkerSet.empty(), NO_LEADER);

    public PartitionPlacement {
        if (preferredLeader != NO_LEADER && !workers.contains(preferredLeader)) {
            throw new IllegalArgumentException("primary " + preferredLeader + " is not in " + workers);
        }
    }

    /** Of a partition that is nowhere yet. */
    public static PartitionPlacement none() {
        return NONE;
    }

    /** Of a partition whose replicas are being changed: what they are changed to. */
    public static PartitionPlacement of(ClusterMap.Assignment assignment) {
        PartitionConfig config = assignment.config();
        WorkerSet workers = config.isJoint() ? config.nextVoters() : config.voters();
        return new PartitionPlacement(
                workers, workers.contains(assignment.preferredLeader()) ? assignment.preferredLeader() : NO_LEADER);
    }
}
