package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.Change.Kind;
import io.trivet.core.watch.Change.Metadata;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import io.trivet.core.watch.WatchPosition;
import java.util.List;

/** What gateways ask about changes, and what lanes tell them. */
public final class WatchCodec {
    private static final int LEAST_PLACE_BYTES = 10;
    private static final int LEAST_PART_BYTES = 21;
    private static final int LEAST_CHANGE_BYTES = 26;
    private static final List<Kind> KINDS = List.of(Kind.PUT, Kind.DELETE, Kind.EXPIRE);

    private WatchCodec() {}

    public static void write(ByteWriter out, ChangePoll poll) {
        out.writeList(poll.positions(), WatchCodec::write);
        out.writeBoolean(poll.includeValues());
        out.writeVarint(poll.waitMillis());
    }

    public static ChangePoll poll(ByteReader in) {
        return new ChangePoll(
                in.readList(LEAST_PLACE_BYTES, WatchCodec::place), in.readBoolean(), in.readVarint(Integer.MAX_VALUE));
    }

    private static void write(ByteWriter out, PartitionPosition place) {
        out.writePartition(place.partition());
        write(out, place.position());
    }

    private static PartitionPosition place(ByteReader in) {
        return new PartitionPosition(in.readPartition(), position(in));
    }

    private static void write(ByteWriter out, WatchPosition position) {
        out.writeBallot(position.ballot());
        out.writeVarint(position.sequence());
    }

    private static WatchPosition position(ByteReader in) {
        return new WatchPosition(in.readBallot(), in.readVarint());
    }

    public static void write(ByteWriter out, ChangeBatch changes) {
        out.writeList(changes.partitions(), WatchCodec::write);
        out.writeList(changes.notLeading(), ByteWriter::writePartition);
    }

    public static ChangeBatch changes(ByteReader in) {
        return new ChangeBatch(
                in.readList(LEAST_PART_BYTES, WatchCodec::part), in.readList(1, ByteReader::readPartition));
    }

    private static void write(ByteWriter out, PartitionChanges part) {
        out.writePartition(part.partition());
        write(out, part.from());
        write(out, part.to());
        out.writeBoolean(part.hasGap());
        out.writeList(part.changes(), WatchCodec::write);
    }

    private static PartitionChanges part(ByteReader in) {
        return new PartitionChanges(
                in.readPartition(),
                position(in),
                position(in),
                in.readBoolean(),
                in.readList(LEAST_CHANGE_BYTES, WatchCodec::change));
    }

    private static void write(ByteWriter out, Change change) {
        Metadata facts = change.metadata();
        out.writeBytes(change.key());
        out.writeStamp(change.stamp());
        out.writeByte(KINDS.indexOf(change.kind()));
        out.writeStamp(facts.etag());
        out.writeVarint(facts.version());
        out.writeExpiry(facts.expiresAt());
        out.writeVarint(facts.writtenAt());
        out.writeString(facts.contentType());
        out.writeVarint(facts.size());
        out.writeOptional(change.value(), ByteWriter::writeBytes);
    }

    private static Change change(ByteReader in) {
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
