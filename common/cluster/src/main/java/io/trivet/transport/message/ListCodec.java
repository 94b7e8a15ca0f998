package io.trivet.transport.message;

import static io.trivet.core.format.Formats.BOOLEAN;
import static io.trivet.core.format.Formats.BYTES;
import static io.trivet.core.format.Formats.FIXED_LONG;
import static io.trivet.core.format.Formats.INT;
import static io.trivet.core.format.Formats.LONG;
import static io.trivet.core.format.Formats.PARTITION;
import static io.trivet.core.format.Formats.SHORT_METADATA;
import static io.trivet.core.format.Formats.always;
import static io.trivet.core.format.Formats.fields;
import static io.trivet.core.format.Formats.oneOf;

import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.format.Format;
import io.trivet.core.format.Formats;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.SnapshotMark;
import java.util.List;
import java.util.Optional;

/** The part of {@link RpcCodec} that encodes lists. Queries and keys have a short and an extended form. */
final class ListCodec {
    private static final int MIN_LISTED_KEY_BYTES = 16;

    private static final int REVERSE = 1;
    private static final int WITH_DELETED = 2;
    private static final int HAS_CUTOFF = 4;
    private static final int HAS_VALUE = 1;
    private static final int HAS_HISTORY = 2;

    private static final Format<Bytes> NOT_SET = always(Bytes.EMPTY);
    private static final Format<KeySpan> PLAIN_SPAN =
            fields(KeySpan.class, BYTES, NOT_SET, NOT_SET, always(false), NOT_SET, BYTES, always(false), always(0L));
    static final Format<KeySpan> SPAN = Formats.of(ListCodec::writeSpan, ListCodec::readSpan);

    static final Format<LaneQuery> PLAIN_QUERY = fields(
            LaneQuery.class, PARTITION.list(), PLAIN_SPAN, INT, BOOLEAN, always(LaneQuery.NO_SNAPSHOT), always(false));
    static final Format<LaneQuery> QUERY =
            fields(LaneQuery.class, PARTITION.list(), SPAN, INT, BOOLEAN, FIXED_LONG, always(false));
    static final Format<LaneQuery> SMALL_QUERY =
            fields(LaneQuery.class, PARTITION.list(), SPAN, INT, BOOLEAN, FIXED_LONG, always(true));

    static final Format<List<ListedKey>> KEYS = keys(false);
    static final Format<LanePage> PAGE = fields(LanePage.class, KEYS, BOOLEAN, PARTITION.list());
    static final Format<LanePage> PAGE_WITH_FENCING_NUMBERS =
            fields(LanePage.class, keys(true), BOOLEAN, PARTITION.list());

    static final Format<ListPage> WITNESSED_PAGE = fields(ListPage.class, keys(true), BOOLEAN);

    static final Format<SnapshotMark> MARK =
            fields(SnapshotMark.class, QUERY, oneOf(List.of(SnapshotMark.Step.values())));
    static final Format<SnapshotMark.Answer> MARK_ANSWER = fields(SnapshotMark.Answer.class, BOOLEAN, LONG);

    private ListCodec() {}

    private static void writeSpan(ByteWriter out, KeySpan span) {
        out.writeBytes(span.prefix());
        out.writeBytes(span.start());
        out.writeBytes(span.end());
        out.writeByte((span.reverse() ? REVERSE : 0)
                | (span.withDeleted() ? WITH_DELETED : 0)
                | (span.expiryCutoff() > 0 ? HAS_CUTOFF : 0));
        out.writeBytes(span.delimiter());
        out.writeBytes(span.after());
        if (span.expiryCutoff() > 0) {
            out.writeVarint(span.expiryCutoff());
        }
    }

    private static KeySpan readSpan(ByteReader in) {
        Bytes prefix = in.readBytes();
        Bytes start = in.readBytes();
        Bytes end = in.readBytes();
        int flags = in.readByte(REVERSE | WITH_DELETED | HAS_CUTOFF);
        return new KeySpan(
                prefix,
                start,
                end,
                (flags & REVERSE) != 0,
                in.readBytes(),
                in.readBytes(),
                (flags & WITH_DELETED) != 0,
                (flags & HAS_CUTOFF) != 0 ? readFlagged(in) : 0);
    }

    /** A number has a flag only if it is not 0, so that each value has one encoding. */
    private static long readFlagged(ByteReader in) {
        long number = in.readVarint();
        ByteReader.require(number > 0, "a flagged number is 0");
        return number;
    }

    private static Format<List<ListedKey>> keys(boolean extended) {
        Format<ListedKey> key = Formats.of(
                MIN_LISTED_KEY_BYTES, (out, item) -> writeKey(out, item, extended), in -> readKey(in, extended));
        return key.list();
    }

    private static void writeKey(ByteWriter out, ListedKey item, boolean extended) {
        out.writeBytes(item.key());
        SHORT_METADATA.write(out, item.metadata());
        out.writeByte((item.value().isPresent() ? HAS_VALUE : 0) | (item.historyBytes() > 0 ? HAS_HISTORY : 0));
        item.value().ifPresent(out::writeBytes);
        if (item.historyBytes() > 0) {
            out.writeVarint(item.historyBytes());
        }
        if (extended) {
            out.writeVarint(item.metadata().fencingNumber());
        }
        item.value().ifPresent(value -> out.writeBytes(item.shared()));
    }

    private static ListedKey readKey(ByteReader in, boolean extended) {
        Bytes key = in.readBytes();
        KeyMetadata metadata = SHORT_METADATA.read(in);
        int flags = in.readByte(HAS_VALUE | HAS_HISTORY);
        Optional<Bytes> value = (flags & HAS_VALUE) != 0 ? Optional.of(in.readBytes()) : Optional.empty();
        long historyBytes = (flags & HAS_HISTORY) != 0 ? readFlagged(in) : 0;
        ByteReader.require(historyBytes <= Integer.MAX_VALUE, "a history is too large");
        long fencingNumber = extended ? in.readVarint() : 0;
        Bytes shared = value.isEmpty() ? Bytes.EMPTY : in.readBytes();
        return new ListedKey(key, metadata.withFencingNumber(fencingNumber), value, shared, (int) historyBytes);
    }
}
