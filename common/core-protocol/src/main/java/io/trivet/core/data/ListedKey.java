package io.trivet.core.data;

import java.util.Optional;

/**
 * One key or folder of a listing. Deleted keys are listed only on request.
 *
 * @param value empty unless the request included values
 * @param shared see {@link KeyClock#shared}; empty unless the request included values
 * @param historyBytes the size of the stored history, or 0 unless the request included deleted keys
 */
public record ListedKey(Bytes key, KeyMetadata metadata, Optional<Bytes> value, Bytes shared, int historyBytes)
        implements ScannedKey {
    public static ListedKey folder(Bytes name) {
        return new ListedKey(name, KeyMetadata.NONE, Optional.empty(), Bytes.EMPTY, 0);
    }

    public static ListedKey deleted(Bytes key, KeyState state) {
        return new ListedKey(key, KeyMetadata.of(state), Optional.empty(), Bytes.EMPTY, 0);
    }

    /** Lists a present or a deleted key without its value, but with the size of its history. */
    public static ListedKey withHistory(Bytes key, KeyState state) {
        int bytes = state.history().isEmpty() ? 0 : state.history().encodedBytes();
        return new ListedKey(key, KeyMetadata.of(state), Optional.empty(), Bytes.EMPTY, bytes);
    }

    /** Returns empty for a tombstone. */
    public static Optional<ListedKey> of(Bytes key, Row row, boolean withValue) {
        KeyState state = row.state();
        return state.isPresent() ? Optional.of(of(key, state, state.content().length(), withValue)) : Optional.empty();
    }

    /** Lists a key that is present. Without {@code withValue}, the state may lack the bytes of its value. */
    public static ListedKey of(Bytes key, KeyState state, int size, boolean withValue) {
        Optional<Bytes> value = withValue ? state.content().value() : Optional.empty();
        Bytes shared = withValue ? state.clock().shared() : Bytes.EMPTY;
        return new ListedKey(key, KeyMetadata.of(state, size), value, shared, 0);
    }

    public ListedKey withoutValue() {
        return new ListedKey(key, metadata, Optional.empty(), Bytes.EMPTY, historyBytes);
    }

    public ListedKey withHistoryBytes(int bytes) {
        return new ListedKey(key, metadata, value, shared, bytes);
    }

    public RowStamp etag() {
        return metadata.etag();
    }

    public long version() {
        return metadata.version();
    }

    public long expiresAt() {
        return metadata.expiresAt();
    }

    public int size() {
        return metadata.size();
    }

    /** Throws unless the request included values. */
    public KeyState.Content.Value content() {
        return new KeyState.Content.Value(value.orElseThrow(), metadata.contentType());
    }

    @Override
    public int bytes() {
        return key.length() + shared.length() + (value.isPresent() ? size() : 0);
    }

    public boolean isFolder() {
        return !metadata.isPresent() && !isDeleted();
    }

    public boolean isDeleted() {
        return !metadata.isPresent() && !etag().equals(RowStamp.NONE);
    }
}
