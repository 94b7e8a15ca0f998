package io.trivet.membership;

import io.trivet.core.topology.NodeHealth;

/**
 * Classifies a node as up, suspect or down by the time since its last heartbeat.
 *
 * <p>Silence means nothing while this node is frozen itself. After a gap between two ticks, every node therefore gets a
 * full timeout again.
 */
public final class FailureDetector {
    /** The time that it takes to process the heartbeats that queued up during a freeze. */
    private static final long BACKLOG_MILLIS = 500;

    /** The silence of a node from which no heartbeat has ever arrived. */
    public static final long NEVER_HEARD = Long.MAX_VALUE;

    private final long suspectAfterMillis;
    private final long downAfterMillis;
    private long listeningSince;
    private long tickedAt;
    private boolean wasFrozen;

    FailureDetector(long suspectAfterMillis, long downAfterMillis, long now) {
        this.suspectAfterMillis = suspectAfterMillis;
        this.downAfterMillis = downAfterMillis;
        this.listeningSince = now;
        this.tickedAt = now;
    }

    /** Must be called several times per suspect timeout. A longer gap counts as a freeze of this node. */
    void tick(long now) {
        if (now - tickedAt >= suspectAfterMillis) {
            listeningSince = now;
            wasFrozen = true;
        }
        tickedAt = now;
    }

    /** A node hears no heartbeats before it has joined, however long that takes. So the others are only suspect. */
    void onNotJoined(long now) {
        listeningSince = Math.max(listeningSince, now - suspectAfterMillis);
    }

    /**
     * Whether {@code UP} can be trusted. Right after a freeze all nodes look up: their timeouts have restarted, and old
     * heartbeats of dead nodes are still arriving.
     */
    boolean isReliable(long now) {
        tick(now);
        return !wasFrozen || now - listeningSince >= suspectAfterMillis + BACKLOG_MILLIS;
    }

    NodeHealth health(long silenceMillis, long now) {
        // After a freeze, this call may run before the timer that would detect the freeze.
        tick(now);
        long counted = Math.min(silenceMillis, now - listeningSince);
        return counted >= downAfterMillis
                ? NodeHealth.DOWN
                : counted >= suspectAfterMillis ? NodeHealth.SUSPECT : NodeHealth.UP;
    }
}
