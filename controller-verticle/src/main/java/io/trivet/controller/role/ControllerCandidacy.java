package io.trivet.controller.role;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.NodeInfo;
import io.trivet.transport.rpc.RpcEndpoint;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Decides whether this controller is the active controller, and holds its identity as a proposer of maps. */
final class ControllerCandidacy {
    /** After a gap this long, this controller has also missed its heartbeats, and another may have taken over. */
    private static final long STALL_MILLIS = 2_000;

    private final RpcEndpoint endpoint;
    private final Scheduler scheduler;
    private final RandomGenerator random;
    private final int proposerNumber;
    private long candidateSince;
    private long checkedAt;
    private boolean withdrawn;

    ControllerCandidacy(RpcEndpoint endpoint, Scheduler scheduler, RandomGenerator random) {
        this.random = random;
        this.proposerNumber = WorkerSet.CONTROLLER_BIT | random.nextInt(WorkerSet.CONTROLLER_BIT);
        this.endpoint = endpoint;
        this.scheduler = scheduler;
        this.candidateSince = scheduler.nowMillis();
        this.checkedAt = candidateSince;
    }

    int proposerNumber() {
        return proposerNumber;
    }

    RpcEndpoint endpoint() {
        return endpoint;
    }

    /** The age of this candidacy, or 0 after withdrawing. Heartbeats carry it, and the oldest candidacy wins. */
    long eligibleForMillis() {
        if (withdrawn) {
            return 0;
        }
        return hasStalled() ? 1 : Math.max(1, scheduler.nowMillis() - candidateSince);
    }

    private boolean hasStalled() {
        return scheduler.nowMillis() - checkedAt >= STALL_MILLIS;
    }

    /** Ends the candidacy for good, even if the process keeps running. */
    void withdraw() {
        withdrawn = true;
    }

    /**
     * Must be called several times a second. A wrong result is safe: two active controllers only preempt each other's
     * ballots.
     *
     * <p>A standby keeps restarting its candidacy, so that only the active controller's candidacy ages. Otherwise two
     * controllers that started about a second apart could swap roles with every heartbeat.
     */
    boolean isActive(WorkerDiscovery discovery, String session) {
        Optional<String> active = discovery.activeController().map(NodeInfo::session);
        boolean anotherIsActive = active.isPresent() && !active.get().equals(session);
        if (anotherIsActive || hasStalled()) {
            candidateSince = scheduler.nowMillis();
        }
        checkedAt = scheduler.nowMillis();
        return active.isPresent() && !anotherIsActive;
    }

    ReplicaEnvironment newEnvironment(ReplicaClient mapVoters, ConsensusListener listener) {
        return new ReplicaEnvironment(
                proposerNumber,
                random.nextLong() | 1,
                mapVoters,
                scheduler,
                random::nextLong,
                ConsensusSettings.DEFAULT,
                listener);
    }

    /** Lengthens a delay randomly, up to double, so that two controllers do not compete in lockstep. */
    long jittered(long millis) {
        return millis + random.nextInt((int) millis);
    }
}
