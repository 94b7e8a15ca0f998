package io.trivet.core.data;

import java.util.Optional;

/**
 * One key of a listing. Deleted keys are not listed.
 *
 * @param size the size of the value in bytes
 * @param value present only if the request included values
 */
public record ListedKey(
        Bytes key,
        RowStamp etag,
        long version,
        long expiresAt,
        long writtenAt,
        String contentType,
        int size,
        Optional<Bytes> value) {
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
                withValue ? Optional.of(content.bytes()) : Optional.empty()));
    }
}
