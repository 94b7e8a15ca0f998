package io.trivet.core.consensus.protocol;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.WorkerSet;
import java.util.function.LongSupplier;

/**
 * Everything that the protocol needs from the node or simulation that runs it.
 *
 * @param self the number of this worker or controller
 * @param session identifies this run of the process, so that two processes cannot own the same ballot
 */
public record ReplicaEnvironment(
        int self,
        long session,
        ReplicaClient client,
        Scheduler scheduler,
        LongSupplier random,
        ConsensusSettings settings,
        ConsensusListener listener,
        StepClient steps) {

    /** For a node that leads no keys of clients. */
    public ReplicaEnvironment(
            int self,
            long session,
            ReplicaClient client,
            Scheduler scheduler,
            LongSupplier random,
            ConsensusSettings settings,
            ConsensusListener listener) {
        this(self, session, client, scheduler, random, settings, listener, StepClient.NONE);
    }

    /** False on a controller, which proposes rows but does not store them. */
    public boolean hasAcceptor() {
        return !WorkerSet.isController(self);
    }

    public TimeLimits timeLimits() {
        return new TimeLimits(settings.times(), client);
    }

    /** Varies a delay by up to 25%, so that nodes that start together do not stay in lockstep. */
    public long jittered(long millis) {
        return millis - millis / 4 + Long.remainderUnsigned(random.getAsLong(), Math.max(1, millis / 2));
    }
}
