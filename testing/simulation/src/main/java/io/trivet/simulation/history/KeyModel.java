package io.trivet.simulation.history;

/**
 * The checker's model of one key. Value and ETag are indexes into {@link ValueIndex} and {@link EtagIndex}.
 *
 * @param earliestExpiry the first time at which the value may expire, or {@link RecordedCall#NEVER} without a TTL
 * @param latestExpiry the time by which the value must have expired, or {@link RecordedCall#NEVER} if unknown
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

    /** Drops an earliest expiry that has passed, so that equivalent states compare as equal. */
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
