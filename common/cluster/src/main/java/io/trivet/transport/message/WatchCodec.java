package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.Change.Kind;
import io.trivet.core.watch.Change.Metadata;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import io.trivet.core.watch.PrefixSet;
import io.trivet.core.watch.WatchPosition;
import java.util.List;

/** The part of {@link RpcCodec} that encodes a gateway's polls for changes, and their responses. */
public final class WatchCodec {
    private static final int MIN_PARTITION_POSITION_BYTES = 10;
    private static final int MIN_PARTITION_CHANGES_BYTES = 21;
    private static final int MIN_CHANGE_BYTES = 26;
    private static final List<Kind> KINDS = List.of(Kind.PUT, Kind.DELETE, Kind.EXPIRE);

    private WatchCodec() {}

    public static void writeRequest(ByteWriter out, ChangePoll poll) {
        out.writeList(poll.positions(), WatchCodec::writePartitionPosition);
        out.writeBoolean(poll.includeValues());
        out.writeVarint(poll.waitMillis());
        out.writeOptional(poll.prefixes(), (to, set) -> to.writeList(set.prefixes(), ByteWriter::writeBytes));
        if (poll.isFiltered()) {
            out.writeList(poll.keys().prefixes(), ByteWriter::writeBytes);
        }
    }

    public static ChangePoll readRequest(ByteReader in) {
        return new ChangePoll(
                in.readList(MIN_PARTITION_POSITION_BYTES, WatchCodec::readPartitionPosition),
                in.readBoolean(),
                in.readVarint(Integer.MAX_VALUE),
                in.readOptional(WatchCodec::readPrefixes),
                PrefixSet.ALL);
    }

    static ChangePoll readFilteredRequest(ByteReader in) {
        ChangePoll poll = readRequest(in).withKeys(readPrefixes(in));
        require(poll.isFiltered(), "a filter that matches all keys");
        return poll;
    }

    private static PrefixSet readPrefixes(ByteReader in) {
        List<Bytes> prefixes = in.readList(1, ByteReader::readBytes);
        PrefixSet set = new PrefixSet(prefixes);
        require(set.prefixes().equals(prefixes), "prefixes that are unsorted, nested or too large");
        return set;
    }

    private static void writePartitionPosition(ByteWriter out, PartitionPosition entry) {
        out.writePartition(entry.partition());
        writePosition(out, entry.position());
    }

    private static PartitionPosition readPartitionPosition(ByteReader in) {
        return new PartitionPosition(in.readPartition(), readPosition(in));
    }

    private static void writePosition(ByteWriter out, WatchPosition position) {
        out.writeBallot(position.ballot());
        out.writeVarint(position.sequence());
    }

    private static WatchPosition readPosition(ByteReader in) {
        return new WatchPosition(in.readBallot(), in.readVarint());
    }

    public static void writeResponse(ByteWriter out, ChangeBatch changes) {
        out.writeList(changes.partitions(), WatchCodec::writePartitionChanges);
        out.writeList(changes.notLeading(), ByteWriter::writePartition);
    }

    public static ChangeBatch readResponse(ByteReader in) {
        return new ChangeBatch(
                in.readList(MIN_PARTITION_CHANGES_BYTES, WatchCodec::readPartitionChanges),
                in.readList(1, ByteReader::readPartition));
    }

    private static void writePartitionChanges(ByteWriter out, PartitionChanges entry) {
        out.writePartition(entry.partition());
        writePosition(out, entry.from());
        writePosition(out, entry.to());
        out.writeBoolean(entry.hasGap());
        out.writeList(entry.changes(), WatchCodec::writeChange);
    }

    private static PartitionChanges readPartitionChanges(ByteReader in) {
        return new PartitionChanges(
                in.readPartition(),
                readPosition(in),
                readPosition(in),
                in.readBoolean(),
                in.readList(MIN_CHANGE_BYTES, WatchCodec::readChange));
    }

    private static void writeChange(ByteWriter out, Change change) {
        Metadata metadata = change.metadata();
        out.writeBytes(change.key());
        out.writeStamp(change.stamp());
        out.writeByte(KINDS.indexOf(change.kind()));
        out.writeStamp(metadata.etag());
        out.writeVarint(metadata.version());
        out.writeExpiry(metadata.expiresAt());
        out.writeVarint(metadata.writtenAt());
        out.writeString(metadata.contentType());
        out.writeVarint(metadata.size());
        out.writeOptional(change.value(), ByteWriter::writeBytes);
    }

    private static Change readChange(ByteReader in) {
        return new Change(
                in.readBytes(),
                in.readStamp(),
                KINDS.get(in.readByte(KINDS.size() - 1)),
                new Metadata(
                        in.readStamp(),
                        in.readVarint(),
                        in.readExpiry(),
                        in.readVarint(),
                        in.readString(),
                        in.readVarint(Integer.MAX_VALUE)),
                in.readOptional(ByteReader::readBytes));
    }
}
