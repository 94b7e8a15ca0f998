package io.trivet.core.consensus.protocol;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.WorkerSet;
import java.util.function.LongSupplier;

/**
 * All that the protocol is handed by whoever runs it.
 *
 * @param self the number of this worker, or of this controller
 * @param session names this run of the process, so that a ballot has one owner
 */
public record ReplicaEnvironment(
        int self,
        long session,
        ReplicaClient client,
        Scheduler scheduler,
        LongSupplier random,
        ConsensusSettings settings,
        Rules rules,
        ConsensusListener listener) {

    /** A controller proposes and stores nothing. */
    public boolean hasAcceptor() {
        return !WorkerSet.isController(self);
    }

    /** The time limit for a question that a healthy replica answers quickly. */
    public long probeTimeoutMillis() {
        return Math.max(settings.times().probeTimeoutMillis(), client.adaptiveTimeoutMillis());
    }

    /** About this long: two hosts that start together shall not stay in step. */
    public long jittered(long millis) {
        return millis - millis / 4 + Long.remainderUnsigned(random.getAsLong(), Math.max(1, millis / 2));
    }
}
