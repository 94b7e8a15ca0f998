package io.trivet.controller;

/**
 * Leaves gaps between the maps of a move. A snapshot needs verified leaders in all partitions at once, and each new
 * epoch needs another verification. So a steady stream of maps would let no snapshot succeed.
 */
final class MovePacer {
    static final long GAP_MILLIS = 750;

    /** A partition may have no leader until the next map. */
    static final long MAX_PAUSE_MILLIS = 3_000;

    private long version;
    private long versionSeenAt;
    private long unverifiedAt;

    /** @param allVerified whether all partitions have a verified leader that knows this version of the map */
    boolean mustPause(long mapVersion, boolean allVerified, long now) {
        if (mapVersion != version) {
            version = mapVersion;
            versionSeenAt = now;
            unverifiedAt = now;
        } else if (!allVerified) {
            unverifiedAt = now;
        }
        return now - unverifiedAt < GAP_MILLIS && now - versionSeenAt < MAX_PAUSE_MILLIS;
    }
}
