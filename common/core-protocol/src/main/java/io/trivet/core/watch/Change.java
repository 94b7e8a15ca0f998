package io.trivet.core.watch;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.util.List;
import java.util.Optional;

/**
 * The chosen state of a key after a change, as watchers see it.
 *
 * @param value present if values were requested and this one is small enough
 */
public record Change(Bytes key, RowStamp stamp, Kind kind, KeyMetadata metadata, Optional<Bytes> value) {
    public enum Kind {
        PUT,
        DELETE,
        EXPIRE
    }

    /**
     * @param maxValueBytes larger values are omitted
     */
    public static Change of(Bytes key, Row row, int maxValueBytes) {
        Optional<Bytes> value = row.state().content().value().filter(bytes -> bytes.length() <= maxValueBytes);
        return new Change(key, row.stamp(), kind(row), KeyMetadata.of(row.state()), value);
    }

    private static Kind kind(Row row) {
        if (!row.isTombstone()) {
            return Kind.PUT;
        }
        boolean unchangedSince = row.stamp().step() == row.state().etag().step();
        return unchangedSince && !wasDeleted(row.state().recent().operations()) ? Kind.EXPIRE : Kind.DELETE;
    }

    /** Whether the last applied operation was a delete. If not, the tombstone comes from expiry. */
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

    public int estimatedBytes() {
        return 64
                + key.length()
                + metadata.contentType().length()
                + value.map(Bytes::length).orElse(0);
    }
}
