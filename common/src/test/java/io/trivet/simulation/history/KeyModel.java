package io.trivet.simulation.history;

/**
 * The state of a key as the checker imagines it; values and ETags are numbered by {@link ValueIndex} and {@link EtagIndex}.
 *
 * @param earliestExpiry from when on the value may expire, {@link RecordedCall#NEVER} if it has no time to live
 * @param latestExpiry from when on the value must have expired, {@link RecordedCall#NEVER} if nobody knows
 */
record KeyModel(long version, int value, int etag, long earliestExpiry, long latestExpiry) {
    static final KeyModel ABSENT =
            new KeyModel(0, ValueIndex.NONE, EtagIndex.NONE, RecordedCall.NEVER, RecordedCall.NEVER);

    boolean isPresent() {
        return version > 0;
    }

    boolean mayExpire() {
        return earliestExpiry != RecordedCall.NEVER;
    }

    KeyModel put(int newValue, int newEtag, long newEarliest, long newLatest) {
        return new KeyModel(version + 1, newValue, newEtag, newEarliest, newLatest);
    }

    KeyModel touched(long newEarliest, long newLatest) {
        return new KeyModel(version + 1, value, etag, newEarliest, newLatest);
    }

    KeyModel incremented(int newValue, int newEtag) {
        return new KeyModel(version + 1, newValue, newEtag, earliestExpiry, latestExpiry);
    }

    /** The same for all that comes after the given time: when it was that the value could first expire is over. */
    KeyModel normalizedAt(long time) {
        return earliestExpiry <= time ? new KeyModel(version, value, etag, Long.MIN_VALUE, latestExpiry) : this;
    }

    KeyModel withEtag(int newEtag) {
        return new KeyModel(version, value, newEtag, earliestExpiry, latestExpiry);
    }

    long hash(long seed) {
        long hash = BitMixer.mix(seed + version);
        hash = BitMixer.mix(hash ^ ((long) value << 32 | etag & 0xFFFFFFFFL));
        return mayExpire() ? BitMixer.mix(BitMixer.mix(hash ^ earliestExpiry) + latestExpiry) : hash;
    }
}
