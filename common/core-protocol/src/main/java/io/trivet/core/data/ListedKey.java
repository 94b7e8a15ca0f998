package io.trivet.core.data;

import java.util.Optional;

/**
 * One key of a listing. Deleted keys are not listed.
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
    /**
     * Both parts are empty unless the request included values.
     *
     * @param shared the {@link KeyClock#shared} bytes, which a backup needs
     */
    public record Payload(Optional<Bytes> value, Bytes shared) {
        public static final Payload NONE = new Payload(Optional.empty(), Bytes.EMPTY);

        public static Payload of(Bytes value, Bytes shared) {
            return new Payload(Optional.of(value), shared);
        }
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
                withValue ? Payload.of(content.bytes(), state.clock().shared()) : Payload.NONE));
    }

    public Optional<Bytes> value() {
        return payload.value;
    }

    public Bytes shared() {
        return payload.shared;
    }
}
