package io.trivet.core.topology;

/**
 * Who replicates a partition: the voters, and while the replica set is being changed the voters to come.
 *
 * <p>Every change makes a new epoch, and every config of a change keeps the old voters until the change is complete,
 * so any two consecutive quorums meet ({@link #recoverFrom} and {@link #recreateOn} are the exceptions). The transitions below
 * are the only ones there are; build a config by hand only for a first map or when decoding. (A class and no record,
 * because {@link #replicas()} is asked for with each message.)
 */
public final class PartitionConfig {

    /** A ballot has 20 bits for the epoch. */
    public static final int MAX_EPOCH = (1 << 20) - 1;

    private final int epoch;
    private final WorkerSet voters;
    private final WorkerSet nextVoters;
    private final WorkerSet replicas;

    public PartitionConfig(int epoch, WorkerSet voters, WorkerSet nextVoters) {
        if (epoch < 0 || epoch > MAX_EPOCH) {
            throw new IllegalArgumentException("epoch out of range: " + epoch);
        }
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("a partition without voters");
        }
        this.epoch = epoch;
        this.voters = voters;
        this.nextVoters = nextVoters;
        this.replicas = voters.union(nextVoters);
        if (replicas.stream().anyMatch(WorkerSet::isController)) {
            throw new IllegalArgumentException("a controller stores nothing and cannot vote: " + replicas);
        }
    }

    /** A config at rest: no change is going on. */
    public static PartitionConfig of(int epoch, WorkerSet voters) {
        return new PartitionConfig(epoch, voters, WorkerSet.empty());
    }

    public int epoch() {
        return epoch;
    }

    public WorkerSet voters() {
        return voters;
    }

    /** The voters to come; empty when no change is going on. */
    public WorkerSet nextVoters() {
        return nextVoters;
    }

    public WorkerSet replicas() {
        return replicas;
    }

    public boolean isReplica(int worker) {
        return replicas.contains(worker);
    }

    /** Whether this worker has to start from nothing: a voter to come that is none yet. */
    public boolean isJoining(int worker) {
        return nextVoters.contains(worker) && !voters.contains(worker);
    }

    public WorkerSet joiningReplicas() {
        return nextVoters.minus(voters);
    }

    public boolean isJoint() {
        return !nextVoters.isEmpty();
    }

    public PartitionConfig beginChange(WorkerSet target) {
        require(!isJoint(), "a change is going on already");
        return changingTo(target);
    }

    /** Another target for the change that is going on, for instance because a joiner died. */
    public PartitionConfig redirectChange(WorkerSet otherTarget) {
        require(isJoint(), "no change is going on");
        return changingTo(otherTarget);
    }

    public PartitionConfig completeChange() {
        require(isJoint(), "no change is going on");
        return of(epoch + 1, nextVoters);
    }

    public PartitionConfig abortChange() {
        require(isJoint(), "no change is going on");
        return of(epoch + 1, voters);
    }

    /** The same members in a new epoch: what a partition needs when its ballots' rounds have run out. */
    public PartitionConfig withNextEpoch() {
        return new PartitionConfig(epoch + 1, voters, nextVoters);
    }

    /**
     * The operator's last resort, when a quorum is gone for good. Here alone quorums need not meet: what was
     * acknowledged by workers that are no survivors may be lost, and if one of them comes back, what it has is not
     * believed. So nothing but an operator's explicit order may lead here.
     */
    public PartitionConfig recoverFrom(WorkerSet survivors) {
        if (survivors.isEmpty() || !replicas.containsAll(survivors)) {
            throw new IllegalArgumentException("not survivors of " + this + ": " + survivors);
        }
        return of(epoch + 1, survivors);
    }

    /** The same where nobody survives: all that was there is given up, and these begin with nothing. */
    public PartitionConfig recreateOn(WorkerSet workers) {
        return of(epoch + 1, workers);
    }

    private PartitionConfig changingTo(WorkerSet target) {
        if (target.isEmpty()) {
            throw new IllegalArgumentException("a change to no voters");
        }
        return new PartitionConfig(epoch + 1, voters, target);
    }

    private void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalStateException(message + ": " + this);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PartitionConfig that
                && epoch == that.epoch
                && voters.equals(that.voters)
                && nextVoters.equals(that.nextVoters);
    }

    @Override
    public int hashCode() {
        return (epoch * 31 + voters.hashCode()) * 31 + nextVoters.hashCode();
    }

    @Override
    public String toString() {
        return epoch + ":" + voters + (isJoint() ? ">" + nextVoters : "");
    }
}
