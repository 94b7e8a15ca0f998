package io.trivet.core.consensus.protocol;

import io.trivet.core.topology.RoundTrips;
import io.trivet.core.topology.WorkerSet;

/**
 * The time limits of a lane at this moment. They start from the settings, and grow with the measured {@link
 * ReplicaLatency} and with the distance between the workers. Each purpose has its own method, so that you can change
 * one limit without changing the others.
 */
public record TimeLimits(ConsensusSettings.Times times, ReplicaClient client) {
    /** A failover would add to the load of a busy leader, so that leader gets more time. */
    private static final int BUSY_LEADER_FACTOR = 10;

    /** After a burst of writes, the answer of a distant leader waits until TCP has widened its window. */
    private static final int BURST_ROUND_TRIPS = 2;

    private static final long LARGE_RESEND_MILLIS = 1_000;

    /** Returns how long a request is resent before it fails. An election ends sooner, so that another can start. */
    public long timeoutMillis(ReplicaRequest<?> request) {
        return request instanceof ReplicaRequest.Prepare ? electionMillis() : times.quorumTimeoutMillis();
    }

    /** Returns how long these replicas get to answer before the request is resent. */
    public long firstResendMillis(ReplicaRequest<?> request, WorkerSet replicas) {
        return request instanceof ReplicaRequest.Scan ? bulkResendMillis() : quickResendMillis(replicas);
    }

    public long quickResendMillis(WorkerSet replicas) {
        return times.resendMillis() + roundTrips().millisToAll(replicas);
    }

    /** Frequent resends of an expensive request would overload a slow replica. */
    public long bulkResendMillis() {
        return times.maxResendMillis();
    }

    public long nextResendMillis(long previousMillis) {
        return Math.min(2 * previousMillis, times.maxResendMillis());
    }

    /** Returns how long a request that is still in flight must not be sent to the same worker again. */
    public long inFlightMillis(boolean mayBeLarge) {
        return atCurrentLoad(mayBeLarge ? LARGE_RESEND_MILLIS : 0);
    }

    /** Returns how long a leader waits for its preferred witness before it asks the other voters. */
    public long hedgeMillis() {
        return withDistance(untilBypass(times.hedgeMillis()));
    }

    /** Returns how long an election waits for promises, or a leader pauses to renew or transfer its ballot. */
    public long electionMillis() {
        return times.prepareTimeoutMillis() + client.adaptiveTimeoutMillis();
    }

    /** Returns how long background work waits for a replica, if no operation waits for that work. */
    public long backgroundMillis() {
        return electionMillis();
    }

    /**
     * Returns how long a suspected leader may answer nothing at all before a failover replaces it. A flood at one node
     * delays only that node, so the leader's own recent responses count too.
     */
    public long silentLeaderMillis(int leader) {
        return Math.max(healthyLeaderMillis(leader), client.adaptiveTimeoutMillis(leader));
    }

    /** Returns how long a suspected leader that still answers may take to prove that it leads. */
    public long busyLeaderMillis(int leader) {
        return BUSY_LEADER_FACTOR * healthyLeaderMillis(leader);
    }

    private long healthyLeaderMillis(int leader) {
        long burstMillis = BURST_ROUND_TRIPS * roundTrips().millisTo(leader);
        return withDistance(untilBypass(times.quickResponseMillis())) + burstMillis;
    }

    /** Returns when an unanswered probe is resent. The second probe must arrive within {@link #silentLeaderMillis}. */
    public long probeResendMillis() {
        return untilBypass(times.quickResponseMillis()) / 2;
    }

    /** Returns how long an operation waits for an intent. A longer wait would make its gateway start a failover. */
    public long blockedMillis() {
        return Math.max(1, atCurrentLoad(times.quickResponseMillis()) / 4);
    }

    /** Returns how long the repair of a key waits for a replica. It is short, because the key's writes wait too. */
    public long repairMillis() {
        return quickResponseMillis();
    }

    /** Returns how long the purge of a key waits for a replica. It is short, because the key's writes wait too. */
    public long purgeMillis() {
        return quickResponseMillis();
    }

    /** Returns how soon a verification checks a silent replica, or restarts. It is short, because lists wait for it. */
    public long verificationMillis() {
        return quickResponseMillis();
    }

    /** Returns how long a snapshot holds back writes after the last request of its gateway. */
    public long snapshotHoldMillis() {
        return 2 * quickResponseMillis();
    }

    /** Adds the round trip to the most distant worker. */
    public long withDistance(long millis) {
        return millis + roundTrips().longestMillis();
    }

    private long quickResponseMillis() {
        return withDistance(atCurrentLoad(times.quickResponseMillis()));
    }

    private long atCurrentLoad(long idleMillis) {
        return Math.max(idleMillis, client.adaptiveTimeoutMillis());
    }

    /** A slow worker must not raise the limits after which the others bypass that worker, or demand its proof. */
    private long untilBypass(long idleMillis) {
        return Math.max(idleMillis, client.bypassTimeoutMillis());
    }

    private RoundTrips roundTrips() {
        return client.health().roundTrips();
    }
}
