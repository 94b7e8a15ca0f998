package io.trivet.controller;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.NodeInfo;
import io.trivet.transport.rpc.RpcEndpoint;
import java.security.SecureRandom;
import java.util.Optional;

/** This controller as a proposer of maps: its number, its session, and whether it is its turn. */
final class ActiveControllerCandidacy {
    /** Whoever looked at nothing for so long was not heard either: others have stepped in. */
    private static final long STALL_MILLIS = 2_000;

    private final RpcEndpoint desk;
    private final Scheduler timing;
    private final SecureRandom random = new SecureRandom();
    private final int proposerNumber = WorkerSet.CONTROLLER_BIT | random.nextInt(WorkerSet.CONTROLLER_BIT);
    private long candidateSince;
    private long checkedAt;
    private boolean withdrawn;

    ActiveControllerCandidacy(RpcEndpoint desk, Scheduler timing) {
        this.desk = desk;
        this.timing = timing;
        this.candidateSince = timing.nowMillis();
        this.checkedAt = candidateSince;
    }

    int proposerNumber() {
        return proposerNumber;
    }

    RpcEndpoint desk() {
        return desk;
    }

    /** For heartbeats: the one that has been at it longest is the active one. 0 if it has left. */
    long seniorityMillis() {
        if (withdrawn) {
            return 0;
        }
        return hasStalled() ? 1 : Math.max(1, timing.nowMillis() - candidateSince);
    }

    private boolean hasStalled() {
        return timing.nowMillis() - checkedAt >= STALL_MILLIS;
    }

    /** For good: whether or not the process is ended now, it keeps no map any more. */
    void withdraw() {
        withdrawn = true;
    }

    /**
     * To be asked a few times a second. Who thinks so wrongly does no harm: keepers of one map can only refuse one
     * another. Whoever sees another one at it goes to the end of the line, so that only one grows older: two that began
     * about a second apart would take turns with each heartbeat.
     */
    boolean isActive(WorkerDiscovery discovery, Optional<String> session) {
        Optional<String> active = discovery.activeController().map(NodeInfo::session);
        boolean anotherIsActive = active.isPresent() && !active.equals(session);
        if (anotherIsActive || hasStalled()) {
            candidateSince = timing.nowMillis();
        }
        checkedAt = timing.nowMillis();
        return active.isPresent() && !anotherIsActive;
    }

    ReplicaEnvironment newProposerContext(ReplicaClient electors, ConsensusListener listener) {
        return new ReplicaEnvironment(
                proposerNumber,
                random.nextLong() | 1,
                electors,
                timing,
                random::nextLong,
                ConsensusSettings.DEFAULT,
                listener);
    }

    /** About this long, so that two controllers do not stay in step. */
    long jittered(long millis) {
        return millis + random.nextInt((int) millis);
    }
}
