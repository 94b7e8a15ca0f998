package io.trivet.controller.role;

/**
 * Leaves gaps between the maps of a move. A snapshot needs verified leaders in all partitions at once, and each new
 * epoch needs another verification. So a steady stream of maps would let no snapshot succeed.
 */
final class MovePacer {
    static final long GAP_MILLIS = 750;

    /** A partition may have no leader until the next map. */
    static final long MAX_PAUSE_MILLIS = 3_000;

    private long version;
    private boolean pausing;
    private long pausedAt;
    private long unverifiedAt;

    /** @param allVerified whether all partitions have a verified leader that knows this version of the map */
    boolean mustPause(long mapVersion, boolean allVerified, long now) {
        if (mapVersion != version) {
            version = mapVersion;
            // Other maps, such as those of commands, must not prolong a pause.
            pausedAt = pausing ? pausedAt : now;
            unverifiedAt = now;
        } else if (!allVerified) {
            unverifiedAt = now;
        }
        pausing = now - unverifiedAt < GAP_MILLIS && now - pausedAt < MAX_PAUSE_MILLIS;
        return pausing;
    }
}
