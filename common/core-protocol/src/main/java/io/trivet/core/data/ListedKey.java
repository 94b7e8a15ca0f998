package io.trivet.core.data;

import java.util.Optional;

/**
 * One key or folder of a listing. Deleted keys are listed only on request.
 *
 * @param size the size of the value in bytes
 * @param value empty unless the request included values
 * @param clock has shared bytes only together with the value
 * @param historyBytes the size of the stored history, or 0 unless the request included deleted keys
 */
public record ListedKey(
        Bytes key,
        RowStamp etag,
        long version,
        long expiresAt,
        long writtenAt,
        String contentType,
        int size,
        Optional<Bytes> value,
        KeyClock clock,
        int historyBytes) {
    public static ListedKey folder(Bytes name) {
        return new ListedKey(name, RowStamp.NONE, 0, KeyState.NEVER, 0, "", 0, Optional.empty(), KeyClock.NONE, 0);
    }

    public static ListedKey deleted(Bytes key, KeyState state) {
        return new ListedKey(
                key, state.etag(), 0, KeyState.NEVER, state.writtenAt(), "", 0, Optional.empty(), KeyClock.NONE, 0);
    }

    /** Returns empty for a tombstone. */
    public static Optional<ListedKey> of(Bytes key, Row row, boolean withValue) {
        KeyState state = row.state();
        return state.isPresent() ? Optional.of(of(key, state, state.content().length(), withValue)) : Optional.empty();
    }

    /** Lists a key that is present. Without {@code withValue}, the state may lack the bytes of its value. */
    public static ListedKey of(Bytes key, KeyState state, int size, boolean withValue) {
        KeyState.Content.Value content = (KeyState.Content.Value) state.content();
        return new ListedKey(
                key,
                state.etag(),
                state.version(),
                state.expiresAt(),
                state.writtenAt(),
                content.mediaType(),
                size,
                withValue ? Optional.of(content.bytes()) : Optional.empty(),
                withValue ? state.clock() : KeyClock.of(state.fencingNumber()),
                0);
    }

    public ListedKey withHistoryBytes(int bytes) {
        return new ListedKey(key, etag, version, expiresAt, writtenAt, contentType, size, value, clock, bytes);
    }

    public Bytes shared() {
        return clock.shared();
    }

    /** Returns 0 in a backup, and in a list of one worker's stored keys. */
    public long fencingNumber() {
        return clock.fencingNumber();
    }

    /** Returns the size of the key, the value and the shared bytes. */
    public int bytes() {
        return key.length() + shared().length() + (value().isPresent() ? size : 0);
    }

    public boolean isFolder() {
        return version == 0 && !isDeleted();
    }

    public boolean isDeleted() {
        return version == 0 && !etag.equals(RowStamp.NONE);
    }
}
