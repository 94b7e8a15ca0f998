package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.codec.RowCodec;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.transport.message.RpcResponse.CommandResult.Status;
import io.trivet.transport.message.RpcResponse.ListedKey;
import java.util.List;

/** Responses as bytes. */
public final class ResponseCodec {
    private static final int OF_MEMBER = 0;
    private static final int OPERATED = 1;
    private static final int MAP = 2;
    private static final int TESTIMONY = 3;
    private static final int OK = 4;
    private static final int LISTED = 5;
    private static final int FOUND = 6;
    private static final int FAILED = 7;
    private static final int ORDERED = 8;
    private static final int WATCHED = 9;

    private static final int LEAST_ITEM_BYTES = 16;
    private static final List<Status> FATES = List.of(Status.DONE, Status.REFUSED, Status.NOT_STARTED, Status.UNKNOWN);

    private ResponseCodec() {}

    public static void write(ByteWriter out, RpcResponse response) {
        if (response instanceof RpcResponse.FromReplica member) {
            out.writeByte(OF_MEMBER);
            AnswerCodec.write(out, member.response());
        } else if (response instanceof RpcResponse.Executed operated) {
            out.writeByte(OPERATED);
            OutcomeCodec.write(out, operated.outcome());
        } else if (response instanceof RpcResponse.Ok) {
            out.writeByte(OK);
        } else if (response instanceof RpcResponse.NewestMap map) {
            out.writeByte(MAP);
            out.writeOptional(map.map(), (to, present) -> to.writeBytes(ClusterMapCodec.encode(present)));
        } else if (response instanceof RpcResponse.Lineage testimony) {
            out.writeByte(TESTIMONY);
            out.writeOptional(testimony.lineage(), LifeCodec::write);
        } else if (response instanceof RpcResponse.KeyPage listed) {
            out.writeByte(LISTED);
            out.writeList(listed.items(), ResponseCodec::write);
            out.writeBoolean(listed.hasMore());
            out.writeList(listed.unservedPartitions(), ByteWriter::writePartition);
        } else if (response instanceof RpcResponse.StoredRow found) {
            out.writeByte(FOUND);
            out.writeOptional(found.row(), RowCodec::write);
        } else if (response instanceof RpcResponse.CommandResult ordered) {
            out.writeByte(ORDERED);
            out.writeByte(FATES.indexOf(ordered.status()));
            out.writeVarint(ordered.mapVersion());
            out.writeString(ordered.reason());
        } else if (response instanceof RpcResponse.PolledChanges watched) {
            out.writeByte(WATCHED);
            WatchCodec.write(out, watched.changes());
        } else if (response instanceof RpcResponse.Failed failed) {
            out.writeByte(FAILED);
            out.writeString(failed.reason());
        }
    }

    public static RpcResponse read(ByteReader in) {
        return switch (in.readByte()) {
            case OF_MEMBER -> new RpcResponse.FromReplica(AnswerCodec.read(in));
            case OPERATED -> new RpcResponse.Executed(OutcomeCodec.read(in));
            case MAP ->
                new RpcResponse.NewestMap(in.readOptional(each -> ClusterMapCodec.decode(each.readByteArray())));
            case TESTIMONY -> new RpcResponse.Lineage(in.readOptional(LifeCodec::read));
            case OK -> new RpcResponse.Ok();
            case LISTED ->
                new RpcResponse.KeyPage(
                        in.readList(LEAST_ITEM_BYTES, ResponseCodec::item),
                        in.readBoolean(),
                        in.readList(1, ByteReader::readPartition));
            case FOUND -> new RpcResponse.StoredRow(in.readOptional(RowCodec::read));
            case ORDERED ->
                new RpcResponse.CommandResult(
                        FATES.get(in.readByte(FATES.size() - 1)), in.readVarint(), in.readString());
            case WATCHED -> new RpcResponse.PolledChanges(WatchCodec.changes(in));
            case FAILED -> new RpcResponse.Failed(in.readString());
            default -> throw new IllegalArgumentException("malformed: an unknown response");
        };
    }

    private static void write(ByteWriter out, ListedKey item) {
        out.writeBytes(item.key());
        out.writeStamp(item.etag());
        out.writeVarint(item.version());
        out.writeExpiry(item.expiresAt());
        out.writeVarint(item.writtenAt());
        out.writeString(item.contentType());
        out.writeVarint(item.size());
        out.writeOptional(item.value(), ByteWriter::writeBytes);
    }

    private static ListedKey item(ByteReader in) {
        return new ListedKey(
                in.readBytes(),
                in.readStamp(),
                in.readVarint(),
                in.readExpiry(),
                in.readVarint(),
                in.readString(),
                in.readVarint(Integer.MAX_VALUE),
                in.readOptional(ByteReader::readBytes));
    }
}
