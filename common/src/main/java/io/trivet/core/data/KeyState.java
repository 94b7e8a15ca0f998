package io.trivet.core.data;

/**
 * All that a row says of its key but its stamp. Restamping a row keeps this whole.
 *
 * @param etag the stamp of the write that made the content: it changes exactly when the content is written
 * @param version 1 when the key comes into being, one more with each change of value or expiry, 0 while it is absent
 * @param expiresAt wall-clock milliseconds, {@link #NEVER} for none
 * @param writtenAt wall-clock milliseconds of the last change, for users and for the grace time of tombstones
 */
public record KeyState(
        Content content,
        Stamp etag,
        long version,
        long expiresAt,
        long writtenAt,
        VectorClock clock,
        RecentOperations recent) {
    public static final long NEVER = Long.MAX_VALUE;

    /** What an absent key starts from: the partition's floor is what remains of the keys that were purged. */
    public static KeyState absent(VectorClock purgedClock, OperationId newestPurgedId) {
        return new KeyState(
                Content.TOMBSTONE, Stamp.NONE, 0, NEVER, 0, purgedClock, RecentOperations.droppedUpTo(newestPurgedId));
    }

    public KeyState withEtag(Stamp other) {
        return etag.equals(other) ? this : new KeyState(content, other, version, expiresAt, writtenAt, clock, recent);
    }

    public KeyState withWrittenAt(long wallClockMillis) {
        return new KeyState(content, etag, version, expiresAt, wallClockMillis, clock, recent);
    }

    /** Without the operations that it remembers. */
    public KeyState withoutRecentOperations() {
        return new KeyState(content, etag, version, expiresAt, writtenAt, clock, RecentOperations.NONE);
    }

    public boolean isPresent() {
        return content.isValue();
    }

    public boolean isExpired(long wallClockMillis) {
        return isPresent() && expiresAt <= wallClockMillis;
    }

    /** What a row says of its key: a value, or that it was deleted. */
    public sealed interface Content {
        /** Values above this many bytes take long enough to move that they wait for their turn. */
        int LARGE_BYTES = 64 << 10;

        record Value(Bytes bytes, String mediaType) implements KeyState.Content {
            /** What decoding puts where bytes are no text. */
            private static final char UNDECODABLE = '\uFFFD';

            @Override
            public String toString() {
                String text = bytes.text();
                boolean printable = text.chars().noneMatch(c -> Character.isISOControl(c) || c == UNDECODABLE);
                return printable ? "=" + text : "=(" + bytes.length() + " bytes)";
            }
        }

        record Tombstone() implements KeyState.Content {
            @Override
            public String toString() {
                return "deleted";
            }
        }

        Tombstone TOMBSTONE = new Tombstone();

        /** Of the value, in bytes. */
        default int length() {
            return this instanceof Value value ? value.bytes().length() : 0;
        }

        default boolean isValue() {
            return this instanceof Value;
        }
    }
}
