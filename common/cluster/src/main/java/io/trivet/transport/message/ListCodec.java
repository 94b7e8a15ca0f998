package io.trivet.transport.message;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowStamp;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import java.util.List;
import java.util.Optional;

/** The part of {@link RpcCodec} that encodes lists. Queries and keys have a short and an extended form. */
final class ListCodec {
    private static final int MIN_LISTED_KEY_BYTES = 16;

    private static final int REVERSE = 1;
    private static final int WITH_DELETED = 2;
    private static final int HAS_VALUE = 1;
    private static final int HAS_HISTORY = 2;

    private ListCodec() {}

    static void writeQuery(ByteWriter out, LaneQuery query, boolean extended) {
        KeySpan span = query.span();
        out.writeList(query.partitions(), ByteWriter::writePartition);
        out.writeBytes(span.prefix());
        if (extended) {
            out.writeBytes(span.start());
            out.writeBytes(span.end());
            out.writeByte((span.reverse() ? REVERSE : 0) | (span.withDeleted() ? WITH_DELETED : 0));
            out.writeBytes(span.delimiter());
        }
        out.writeBytes(span.after());
        out.writeVarint(query.limit());
        out.writeBoolean(query.includeValues());
        if (extended) {
            out.writeFixed(query.snapshotId());
        }
    }

    static LaneQuery readQuery(ByteReader in, boolean extended) {
        return new LaneQuery(
                in.readList(1, ByteReader::readPartition),
                extended ? readSpan(in) : KeySpan.of(in.readBytes(), in.readBytes()),
                in.readVarint(Integer.MAX_VALUE),
                in.readBoolean(),
                extended ? in.readFixedLong() : LaneQuery.NO_SNAPSHOT);
    }

    private static KeySpan readSpan(ByteReader in) {
        Bytes prefix = in.readBytes();
        Bytes start = in.readBytes();
        Bytes end = in.readBytes();
        int flags = in.readByte(REVERSE | WITH_DELETED);
        return new KeySpan(
                prefix,
                start,
                end,
                (flags & REVERSE) != 0,
                in.readBytes(),
                in.readBytes(),
                (flags & WITH_DELETED) != 0);
    }

    static RpcResponse readPage(ByteReader in, boolean extended) {
        return new RpcResponse.KeyPage(
                new LanePage(readKeys(in, extended), in.readBoolean(), in.readList(1, ByteReader::readPartition)),
                extended);
    }

    static void writeKey(ByteWriter out, ListedKey item, boolean extended) {
        out.writeBytes(item.key());
        out.writeStamp(item.etag());
        out.writeVarint(item.version());
        out.writeExpiry(item.expiresAt());
        out.writeVarint(item.writtenAt());
        out.writeString(item.contentType());
        out.writeVarint(item.size());
        out.writeByte((item.value().isPresent() ? HAS_VALUE : 0) | (item.historyBytes() > 0 ? HAS_HISTORY : 0));
        item.value().ifPresent(out::writeBytes);
        if (item.historyBytes() > 0) {
            out.writeVarint(item.historyBytes());
        }
        if (extended) {
            out.writeVarint(item.fencingNumber());
        }
        item.value().ifPresent(value -> out.writeBytes(item.shared()));
    }

    static List<ListedKey> readKeys(ByteReader from, boolean extended) {
        return from.readList(MIN_LISTED_KEY_BYTES, in -> readKey(in, extended));
    }

    private static ListedKey readKey(ByteReader in, boolean extended) {
        Bytes key = in.readBytes();
        RowStamp etag = in.readStamp();
        long version = in.readVarint();
        long expiresAt = in.readExpiry();
        long writtenAt = in.readVarint();
        String contentType = in.readString();
        int size = in.readVarint(Integer.MAX_VALUE);
        int flags = in.readByte(HAS_VALUE | HAS_HISTORY);
        Optional<Bytes> value = (flags & HAS_VALUE) != 0 ? Optional.of(in.readBytes()) : Optional.empty();
        int historyBytes = (flags & HAS_HISTORY) != 0 ? in.readVarint(Integer.MAX_VALUE) : 0;
        KeyClock clock = new KeyClock(extended ? in.readVarint() : 0, value.isEmpty() ? Bytes.EMPTY : in.readBytes());
        return new ListedKey(key, etag, version, expiresAt, writtenAt, contentType, size, value, clock, historyBytes);
    }
}
