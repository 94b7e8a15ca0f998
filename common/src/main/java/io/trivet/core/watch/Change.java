package io.trivet.core.watch;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.WriteReply;
import java.util.List;
import java.util.Optional;

/**
 * The state of a key after a change, which has been chosen.
 *
 * @param value if it is wanted, and not too large
 */
public record Change(Bytes key, Stamp stamp, Kind kind, Metadata metadata, Optional<Bytes> value) {
    /** What the key has come to. */
    public enum Kind {
        PUT,
        DELETE,
        EXPIRE
    }

    /**
     * What is said of a key beside its value.
     *
     * @param contentType empty when the key is gone
     * @param size of the value in bytes, also where the value is left out
     */
    public record Metadata(Stamp etag, long version, long expiresAt, long writtenAt, String contentType, int size) {}

    /** @param maxValueBytes a larger value is left out */
    public static Change of(Bytes key, Row row, int maxValueBytes) {
        KeyState state = row.state();
        Optional<KeyState.Content.Value> content =
                state.content() instanceof KeyState.Content.Value value ? Optional.of(value) : Optional.empty();
        Metadata metadata = new Metadata(
                state.etag(),
                state.version(),
                state.expiresAt(),
                state.writtenAt(),
                content.map(KeyState.Content.Value::mediaType).orElse(""),
                content.map(value -> value.bytes().length()).orElse(0));
        Optional<Bytes> value =
                content.map(KeyState.Content.Value::bytes).filter(bytes -> bytes.length() <= maxValueBytes);
        return new Change(key, row.stamp(), kind(row), metadata, value);
    }

    private static Kind kind(Row row) {
        if (!row.isTombstone()) {
            return Kind.PUT;
        }
        boolean unchangedSince = row.stamp().step() == row.state().etag().step();
        return unchangedSince && !wasDeleted(row.state().recent().operations()) ? Kind.EXPIRE : Kind.DELETE;
    }

    /** A tombstone that no operation made was made by the clock. Declines changed nothing. */
    private static boolean wasDeleted(List<RecentOperations.Entry> operations) {
        for (int i = operations.size() - 1; i >= 0; i--) {
            WriteReply reply = operations.get(i).reply();
            if (!reply.isDecline()) {
                return reply.kind() == WriteReply.Kind.DELETED;
            }
        }
        return false;
    }

    public Change withoutValue() {
        return value.isEmpty() ? this : new Change(key, stamp, kind, metadata, Optional.empty());
    }

    /** About how many bytes it takes. */
    public int estimatedBytes() {
        return 64
                + key.length()
                + metadata.contentType().length()
                + value.map(Bytes::length).orElse(0);
    }
}
