package io.trivet.process;

import io.trivet.http.backend.NodeStatus.NodeHealth;

/**
 * Tells who is up by how long it has been silent. A process that was frozen itself has heard nobody, which says nothing
 * about the others: after a gap in its own ticking everybody gets a full timeout.
 */
final class Detector {
    /** What was said to this process while it slept is heard within so long. */
    private static final long BACKLOG = 500;

    /** Silent since before this process began to listen. */
    static final long NEVER_HEARD = Long.MAX_VALUE;

    private final long suspectAfter;
    private final long downAfter;
    private long listensSince;
    private long tickedAt;
    private boolean hasSlept;

    Detector(long suspectAfter, long downAfter, long now) {
        this.suspectAfter = suspectAfter;
        this.downAfter = downAfter;
        this.listensSince = now;
        this.tickedAt = now;
    }

    /** To be called regularly, a few times within the shorter timeout. */
    void tick(long now) {
        if (now - tickedAt >= suspectAfter) {
            listensSince = now;
            hasSlept = true;
        }
        tickedAt = now;
    }

    /**
     * Whether who seems to be up is. After a freeze of its own everybody does for a while: nobody has had the time to
     * be missed, and what the dead said while this process slept is only heard now.
     */
    boolean isSure(long now) {
        tick(now);
        return !hasSlept || now - listensSince >= suspectAfter + BACKLOG;
    }

    /** @param silence milliseconds since it was last heard */
    NodeHealth state(long silence, long now) {
        // Whoever asks right after a freeze may come before the tick that would have noticed it.
        tick(now);
        long counted = Math.min(silence, now - listensSince);
        return counted >= downAfter ? NodeHealth.DOWN : counted >= suspectAfter ? NodeHealth.SUSPECT : NodeHealth.UP;
    }
}
