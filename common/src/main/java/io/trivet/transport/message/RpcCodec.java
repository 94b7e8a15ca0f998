package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;

/** Questions as bytes. */
public final class RpcCodec {
    private static final int OF_MEMBER = 0;
    private static final int OPERATE = 1;
    private static final int NEWEST_MAP = 2;
    private static final int TESTIFY = 3;
    private static final int LEAD = 4;
    private static final int YIELD = 5;
    private static final int LISTING = 6;
    private static final int STORED = 7;
    private static final int STORED_PAGE = 8;
    private static final int PING = 9;
    private static final int CARRY_OUT = 10;
    private static final int WATCH = 11;
    private static final int GIVEN_UP = 12;

    private RpcCodec() {}

    public static void write(ByteWriter out, RpcRequest request) {
        if (request instanceof RpcRequest.ToReplica member) {
            out.writeByte(OF_MEMBER);
            ReplicaMessageCodec.write(out, member.request());
        } else if (request instanceof RpcRequest.Execute operate) {
            out.writeByte(OPERATE);
            PerformCodec.write(out, operate.request());
        } else if (request instanceof RpcRequest.Ping) {
            out.writeByte(PING);
        } else if (request instanceof RpcRequest.GetMap) {
            out.writeByte(NEWEST_MAP);
        } else if (request instanceof RpcRequest.GetLineage testify) {
            out.writeByte(TESTIFY);
            out.writeUuid(testify.identity());
        } else if (request instanceof RpcRequest.DeclareLost givenUp) {
            out.writeByte(GIVEN_UP);
            out.writeUuid(givenUp.cluster());
            out.writeList(givenUp.workers(), ByteWriter::writeUuid);
        } else if (request instanceof RpcRequest.TakeLeadership lead) {
            out.writeByte(LEAD);
            out.writePartition(lead.partition());
        } else if (request instanceof RpcRequest.TransferLeadership yield) {
            out.writeByte(YIELD);
            out.writePartition(yield.partition());
            out.writeVarint(yield.targetWorker());
        } else if (request instanceof RpcRequest.RunCommand carryOut) {
            out.writeByte(CARRY_OUT);
            OrderCodec.write(out, carryOut.command());
        } else {
            writeReading(out, request);
        }
    }

    private static void writeReading(ByteWriter out, RpcRequest request) {
        if (request instanceof RpcRequest.ListKeys listing) {
            out.writeByte(LISTING);
            out.writeList(listing.partitions(), ByteWriter::writePartition);
            out.writeBytes(listing.prefix());
            out.writeBytes(listing.after());
            out.writeVarint(listing.limit());
            out.writeBoolean(listing.includeValues());
        } else if (request instanceof RpcRequest.GetStoredRow stored) {
            out.writeByte(STORED);
            out.writePartition(stored.partition());
            out.writeBytes(stored.key());
        } else if (request instanceof RpcRequest.ListStoredKeys page) {
            out.writeByte(STORED_PAGE);
            out.writeBytes(page.after());
            out.writeVarint(page.limit());
            out.writeBoolean(page.includeValues());
        } else if (request instanceof RpcRequest.PollChanges watch) {
            out.writeByte(WATCH);
            WatchCodec.write(out, watch.poll());
        }
    }

    public static RpcRequest read(ByteReader in) {
        return switch (in.readByte()) {
            case OF_MEMBER -> new RpcRequest.ToReplica(ReplicaMessageCodec.read(in));
            case OPERATE -> new RpcRequest.Execute(PerformCodec.read(in));
            case NEWEST_MAP -> new RpcRequest.GetMap();
            case TESTIFY -> new RpcRequest.GetLineage(in.readUuid());
            case GIVEN_UP -> new RpcRequest.DeclareLost(in.readUuid(), in.readList(16, ByteReader::readUuid));
            case LEAD -> new RpcRequest.TakeLeadership(in.readPartition());
            case YIELD -> new RpcRequest.TransferLeadership(in.readPartition(), in.readVarint(Integer.MAX_VALUE));
            case LISTING ->
                new RpcRequest.ListKeys(
                        in.readList(1, ByteReader::readPartition),
                        in.readBytes(),
                        in.readBytes(),
                        in.readVarint(Integer.MAX_VALUE),
                        in.readBoolean());
            case STORED -> new RpcRequest.GetStoredRow(in.readPartition(), in.readBytes());
            case STORED_PAGE ->
                new RpcRequest.ListStoredKeys(in.readBytes(), in.readVarint(Integer.MAX_VALUE), in.readBoolean());
            case PING -> new RpcRequest.Ping();
            case WATCH -> new RpcRequest.PollChanges(WatchCodec.poll(in));
            case CARRY_OUT -> new RpcRequest.RunCommand(OrderCodec.read(in));
            default -> throw new IllegalArgumentException("malformed: an unknown question");
        };
    }
}
