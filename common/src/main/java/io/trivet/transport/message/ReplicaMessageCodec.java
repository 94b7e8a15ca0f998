package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.codec.RowCodec;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.topology.ConfigCodec;
import java.util.List;

/** What leaders ask of members. */
public final class ReplicaMessageCodec {
    private static final int PREPARE = 0;
    private static final int ACCEPT = 1;
    private static final int READ = 2;
    private static final int CONFIRM = 3;
    private static final int PURGE = 4;
    private static final int DIGEST = 5;
    private static final int FETCH = 6;
    private static final int LEADING = 7;

    private static final int LEAST_HELD_BYTES = 1 + Long.BYTES;

    private ReplicaMessageCodec() {}

    public static void write(ByteWriter out, ReplicaRequest request) {
        if (request instanceof ReplicaRequest.Accept accept) {
            out.writeByte(ACCEPT);
            out.writePartition(accept.partition());
            out.writeBallot(accept.ballot());
            out.writeList(accept.entries(), RowCodec::writeEntry);
        } else if (request instanceof ReplicaRequest.Confirm confirm) {
            out.writeByte(CONFIRM);
            out.writeList(confirm.ballots(), ReplicaMessageCodec::writeHeld);
        } else if (request instanceof ReplicaRequest.Read read) {
            out.writeByte(READ);
            out.writePartition(read.partition());
            out.writeBallot(read.ballot());
            out.writeList(read.keys(), ByteWriter::writeBytes);
        } else if (request instanceof ReplicaRequest.ProbeLeader leading) {
            out.writeByte(LEADING);
            out.writePartition(leading.partition());
            out.writeBoolean(leading.needsQuorum());
        } else if (request instanceof ReplicaRequest.Prepare prepare) {
            out.writeByte(PREPARE);
            out.writePartition(prepare.partition());
            out.writeBallot(prepare.ballot());
            out.writeFixed(prepare.session());
            ConfigCodec.write(out, prepare.config());
        } else {
            writeBackground(out, request);
        }
    }

    private static void writeBackground(ByteWriter out, ReplicaRequest request) {
        if (request instanceof ReplicaRequest.ListKeys fetch) {
            out.writeByte(FETCH);
            out.writePartition(fetch.partition());
            out.writeBallot(fetch.ballot());
            out.writeVarint(fetch.bucket() + 1);
            out.writeBytes(fetch.after());
            out.writeVarint(fetch.limit());
        } else if (request instanceof ReplicaRequest.Digest digest) {
            out.writeByte(DIGEST);
            out.writePartition(digest.partition());
            out.writeBallot(digest.ballot());
        } else if (request instanceof ReplicaRequest.Purge purge) {
            out.writeByte(PURGE);
            out.writePartition(purge.partition());
            out.writeBallot(purge.ballot());
            out.writeBytes(purge.key());
            out.writeStamp(purge.stamp());
        }
    }

    public static ReplicaRequest read(ByteReader in) {
        int kind = in.readByte();
        if (kind == CONFIRM) {
            return confirm(in);
        }
        int partition = in.readPartition();
        return switch (kind) {
            case PREPARE ->
                new ReplicaRequest.Prepare(partition, in.readBallot(), in.readFixedLong(), ConfigCodec.read(in));
            case ACCEPT ->
                new ReplicaRequest.Accept(
                        partition, in.readBallot(), in.readList(1 + RowCodec.LEAST_BYTES, RowCodec::readEntry));
            case READ -> new ReplicaRequest.Read(partition, in.readBallot(), in.readList(1, ByteReader::readBytes));
            case PURGE -> new ReplicaRequest.Purge(partition, in.readBallot(), in.readBytes(), in.readStamp());
            case DIGEST -> new ReplicaRequest.Digest(partition, in.readBallot());
            case FETCH ->
                new ReplicaRequest.ListKeys(
                        partition,
                        in.readBallot(),
                        in.readVarint(Integer.MAX_VALUE) - 1,
                        in.readBytes(),
                        in.readVarint(Integer.MAX_VALUE));
            case LEADING -> new ReplicaRequest.ProbeLeader(partition, in.readBoolean());
            default -> throw new IllegalArgumentException("malformed: an unknown request");
        };
    }

    static void writeHeld(ByteWriter out, ReplicaRequest.PartitionBallot held) {
        out.writePartition(held.partition());
        out.writeBallot(held.ballot());
    }

    private static ReplicaRequest confirm(ByteReader in) {
        List<ReplicaRequest.PartitionBallot> ballots = held(in);
        ByteReader.require(!ballots.isEmpty(), "a confirmation of nothing");
        return new ReplicaRequest.Confirm(ballots);
    }

    static List<ReplicaRequest.PartitionBallot> held(ByteReader in) {
        return in.readList(
                LEAST_HELD_BYTES, held -> new ReplicaRequest.PartitionBallot(held.readPartition(), held.readBallot()));
    }
}
