package io.trivet.membership;

/**
 * Tells who is up by how long it has been silent. A process that was frozen itself has heard nobody, which says nothing
 * about the others: after a gap in its own ticking everybody gets a full timeout.
 */
public final class FailureDetector {
    /** What was said to this process while it slept is heard within so long. */
    private static final long BACKLOG_MILLIS = 500;

    /** Silent since before this process began to listen. */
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

    /** To be called regularly, a few times within the shorter timeout. */
    void tick(long now) {
        if (now - tickedAt >= suspectAfterMillis) {
            listeningSince = now;
            wasFrozen = true;
        }
        tickedAt = now;
    }

    /**
     * Whether who seems to be up is. After a freeze of its own everybody does for a while: nobody has had the time to
     * be missed, and what the dead said while this process slept is only heard now.
     */
    boolean isReliable(long now) {
        tick(now);
        return !wasFrozen || now - listeningSince >= suspectAfterMillis + BACKLOG_MILLIS;
    }

    /** @param silenceMillis milliseconds since it was last heard */
    NodeHealth health(long silenceMillis, long now) {
        // Whoever asks right after a freeze may come before the tick that would have noticed it.
        tick(now);
        long counted = Math.min(silenceMillis, now - listeningSince);
        return counted >= downAfterMillis
                ? NodeHealth.DOWN
                : counted >= suspectAfterMillis ? NodeHealth.SUSPECT : NodeHealth.UP;
    }
}
