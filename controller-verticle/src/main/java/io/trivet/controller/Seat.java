package io.trivet.controller;

import io.trivet.bus.Desk;
import io.trivet.cluster.WorkerSet;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.Rules;
import io.trivet.node.cluster.Peer;
import java.security.SecureRandom;
import java.util.Optional;

/** This controller as a proposer of maps: its number, its session, and whether it is its turn. */
final class Seat {
    /** Whoever looked at nothing for so long was not heard either: others have stepped in. */
    private static final long MISSED = 2_000;

    private final Desk desk;
    private final Scheduler timing;
    private final SecureRandom random = new SecureRandom();
    private final int number = WorkerSet.CONTROLLER_BIT | random.nextInt(WorkerSet.CONTROLLER_BIT);
    private long begun;
    private long lookedAt;
    private boolean left;

    Seat(Desk desk, Scheduler timing) {
        this.desk = desk;
        this.timing = timing;
        this.begun = timing.nowMillis();
        this.lookedAt = begun;
    }

    int number() {
        return number;
    }

    Desk desk() {
        return desk;
    }

    /** For heartbeats: the one that has been at it longest is the active one. 0 if it has left. */
    long activeFor() {
        if (left) {
            return 0;
        }
        return hasMissed() ? 1 : Math.max(1, timing.nowMillis() - begun);
    }

    private boolean hasMissed() {
        return timing.nowMillis() - lookedAt >= MISSED;
    }

    /** For good: whether or not the process is ended now, it keeps no map any more. */
    void leave() {
        left = true;
    }

    /**
     * To be asked a few times a second. Who thinks so wrongly does no harm: keepers of one map can only refuse one
     * another. Whoever sees another one at it goes to the end of the line, so that only one grows older: two that began
     * about a second apart would take turns with each heartbeat.
     */
    boolean isActive(Heard heard, Optional<String> session) {
        Optional<String> active = heard.active().map(Peer::session);
        boolean isAnother = active.isPresent() && !active.equals(session);
        if (isAnother || hasMissed()) {
            begun = timing.nowMillis();
        }
        lookedAt = timing.nowMillis();
        return active.isPresent() && !isAnother;
    }

    ReplicaEnvironment host(ReplicaClient electors, ConsensusListener watcher) {
        return new ReplicaEnvironment(
                number,
                random.nextLong() | 1,
                electors,
                timing,
                random::nextLong,
                ConsensusSettings.DEFAULT,
                new Rules(),
                watcher);
    }

    /** About this long, so that two controllers do not stay in step. */
    long jittered(long millis) {
        return millis + random.nextInt((int) millis);
    }
}
