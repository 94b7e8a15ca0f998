package io.trivet.core.data;

import java.util.Optional;

/**
 * One key or folder of a listing. Deleted keys are not listed.
 *
 * @param size the size of the value in bytes
 */
public record ListedKey(
        Bytes key,
        RowStamp etag,
        long version,
        long expiresAt,
        long writtenAt,
        String contentType,
        int size,
        Payload payload) {
    /** The value and the clock's shared bytes are empty unless the request included values. */
    public record Payload(Optional<Bytes> value, KeyClock clock) {
        public static final Payload NONE = new Payload(Optional.empty(), KeyClock.NONE);

        public static Payload of(Bytes value, KeyClock clock, boolean withValue) {
            return withValue
                    ? new Payload(Optional.of(value), clock)
                    : new Payload(Optional.empty(), KeyClock.of(clock.fencingNumber()));
        }
    }

    public static ListedKey folder(Bytes name) {
        return new ListedKey(name, RowStamp.NONE, 0, KeyState.NEVER, 0, "", 0, Payload.NONE);
    }

    /** Returns empty for a tombstone. */
    public static Optional<ListedKey> of(Bytes key, Row row, boolean withValue) {
        KeyState state = row.state();
        if (!(state.content() instanceof KeyState.Content.Value content)) {
            return Optional.empty();
        }
        return Optional.of(new ListedKey(
                key,
                state.etag(),
                state.version(),
                state.expiresAt(),
                state.writtenAt(),
                content.mediaType(),
                content.bytes().length(),
                Payload.of(content.bytes(), state.clock(), withValue)));
    }

    public Optional<Bytes> value() {
        return payload.value;
    }

    public Bytes shared() {
        return payload.clock.shared();
    }

    /** Returns 0 in a backup, and in a list of one worker's stored keys. */
    public long fencingNumber() {
        return payload.clock.fencingNumber();
    }

    /** Returns the size of the key and its payload. */
    public int bytes() {
        return key.length() + shared().length() + (value().isPresent() ? size : 0);
    }

    public boolean isFolder() {
        return version == 0;
    }
}
