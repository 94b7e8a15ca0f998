package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.malformed;
import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.RowCodec;
import io.trivet.core.topology.ClusterMapCodec;
import java.util.List;

/** The part of {@link RpcCodec} that encodes a leader's requests to replicas, and their responses. */
public final class ReplicaMessageCodec {
    // Requests
    private static final int PREPARE = 0;
    private static final int ACCEPT = 1;
    private static final int READ = 2;
    private static final int CONFIRM = 3;
    private static final int PURGE = 4;
    private static final int DIGEST = 5;
    private static final int LIST_KEYS = 6;
    private static final int PROBE_LEADER = 7;

    private static final int MIN_PARTITION_BALLOT_BYTES = 1 + Long.BYTES;

    // Responses
    private static final int PROMISED = 0;
    private static final int REFUSED = 1;
    private static final int WRONG_EPOCH = 2;
    private static final int ACCEPTED = 3;
    private static final int ROWS = 4;
    private static final int CONFIRMED = 5;
    private static final int PURGED = 6;
    private static final int DIGESTS = 7;
    private static final int KEY_PAGE = 8;
    private static final int LEADING = 9;
    private static final int NOT_LEADING = 10;

    private static final int MIN_ROW_SUMMARY_BYTES = 13;

    private ReplicaMessageCodec() {}

    // ---------------------------------------------------------------- requests

    public static void writeRequest(ByteWriter out, ReplicaRequest request) {
        if (request instanceof ReplicaRequest.Accept accept) {
            out.writeByte(ACCEPT);
            out.writePartition(accept.partition());
            out.writeBallot(accept.ballot());
            out.writeList(accept.entries(), RowCodec::writeEntry);
        } else if (request instanceof ReplicaRequest.Confirm confirm) {
            out.writeByte(CONFIRM);
            out.writeList(confirm.ballots(), ReplicaMessageCodec::writePartitionBallot);
        } else if (request instanceof ReplicaRequest.Read read) {
            out.writeByte(READ);
            out.writePartition(read.partition());
            out.writeBallot(read.ballot());
            out.writeList(read.keys(), ByteWriter::writeBytes);
        } else if (request instanceof ReplicaRequest.ProbeLeader probe) {
            out.writeByte(PROBE_LEADER);
            out.writePartition(probe.partition());
            out.writeBoolean(probe.needsQuorum());
        } else if (request instanceof ReplicaRequest.Prepare prepare) {
            out.writeByte(PREPARE);
            out.writePartition(prepare.partition());
            out.writeBallot(prepare.ballot());
            out.writeFixed(prepare.session());
            ClusterMapCodec.writeConfig(out, prepare.config());
        } else {
            writeMaintenanceRequest(out, request);
        }
    }

    private static void writeMaintenanceRequest(ByteWriter out, ReplicaRequest request) {
        if (request instanceof ReplicaRequest.ListKeys list) {
            out.writeByte(LIST_KEYS);
            out.writePartition(list.partition());
            out.writeBallot(list.ballot());
            out.writeVarint(list.bucket() + 1);
            out.writeBytes(list.after());
            out.writeVarint(list.limit());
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

    public static ReplicaRequest readRequest(ByteReader in) {
        int type = in.readByte();
        if (type == CONFIRM) {
            return readConfirm(in);
        }
        int partition = in.readPartition();
        return switch (type) {
            case PREPARE ->
                new ReplicaRequest.Prepare(
                        partition, in.readBallot(), in.readFixedLong(), ClusterMapCodec.readConfig(in));
            case ACCEPT ->
                new ReplicaRequest.Accept(
                        partition, in.readBallot(), in.readList(1 + RowCodec.MIN_BYTES, RowCodec::readEntry));
            case READ -> new ReplicaRequest.Read(partition, in.readBallot(), in.readList(1, ByteReader::readBytes));
            case PURGE -> new ReplicaRequest.Purge(partition, in.readBallot(), in.readBytes(), in.readStamp());
            case DIGEST -> new ReplicaRequest.Digest(partition, in.readBallot());
            case LIST_KEYS ->
                new ReplicaRequest.ListKeys(
                        partition,
                        in.readBallot(),
                        in.readVarint(Integer.MAX_VALUE) - 1,
                        in.readBytes(),
                        in.readVarint(Integer.MAX_VALUE));
            case PROBE_LEADER -> new ReplicaRequest.ProbeLeader(partition, in.readBoolean());
            default -> throw malformed("unknown replica request type");
        };
    }

    private static void writePartitionBallot(ByteWriter out, ReplicaRequest.PartitionBallot entry) {
        out.writePartition(entry.partition());
        out.writeBallot(entry.ballot());
    }

    private static ReplicaRequest readConfirm(ByteReader in) {
        List<ReplicaRequest.PartitionBallot> ballots = readPartitionBallots(in);
        require(!ballots.isEmpty(), "confirmation without ballots");
        return new ReplicaRequest.Confirm(ballots);
    }

    private static List<ReplicaRequest.PartitionBallot> readPartitionBallots(ByteReader in) {
        return in.readList(
                MIN_PARTITION_BALLOT_BYTES,
                each -> new ReplicaRequest.PartitionBallot(each.readPartition(), each.readBallot()));
    }

    // ---------------------------------------------------------------- responses

    public static void writeResponse(ByteWriter out, ReplicaResponse response) {
        if (response instanceof ReplicaResponse.Accepted accepted) {
            out.writeByte(ACCEPTED);
            out.writeList(accepted.stored(), ByteWriter::writeBoolean);
        } else if (response instanceof ReplicaResponse.Confirmed confirmed) {
            out.writeByte(CONFIRMED);
            out.writeList(confirmed.refused(), ReplicaMessageCodec::writePartitionBallot);
        } else if (response instanceof ReplicaResponse.Rows rows) {
            out.writeByte(ROWS);
            out.writeList(rows.rows(), (to, row) -> to.writeOptional(row, RowCodec::write));
        } else if (response instanceof ReplicaResponse.Promised promised) {
            out.writeByte(PROMISED);
            out.writeBallot(promised.previous());
        } else if (response instanceof ReplicaResponse.Refused refused) {
            out.writeByte(REFUSED);
            out.writeBallot(refused.promised());
        } else if (response instanceof ReplicaResponse.WrongEpoch wrong) {
            out.writeByte(WRONG_EPOCH);
            out.writeOptional(wrong.newest(), ClusterMapCodec::writeConfig);
        } else if (response instanceof ReplicaResponse.Leading leading) {
            out.writeByte(LEADING);
            out.writeBallot(leading.ballot());
        } else if (response instanceof ReplicaResponse.NotLeading) {
            out.writeByte(NOT_LEADING);
        } else {
            writeMaintenanceResponse(out, response);
        }
    }

    private static void writeMaintenanceResponse(ByteWriter out, ReplicaResponse response) {
        if (response instanceof ReplicaResponse.Digests digests) {
            out.writeByte(DIGESTS);
            out.writeList(digests.buckets(), ByteWriter::writeFixed);
        } else if (response instanceof ReplicaResponse.KeyPage page) {
            out.writeByte(KEY_PAGE);
            out.writeList(page.keys(), ReplicaMessageCodec::writeRowSummary);
            out.writeBoolean(page.hasMore());
        } else if (response instanceof ReplicaResponse.Purged) {
            out.writeByte(PURGED);
        }
    }

    public static ReplicaResponse readResponse(ByteReader in) {
        return switch (in.readByte()) {
            case PROMISED -> new ReplicaResponse.Promised(in.readBallot());
            case REFUSED -> new ReplicaResponse.Refused(in.readBallot());
            case WRONG_EPOCH -> new ReplicaResponse.WrongEpoch(in.readOptional(ClusterMapCodec::readConfig));
            case ACCEPTED -> new ReplicaResponse.Accepted(in.readList(1, ByteReader::readBoolean));
            case ROWS -> new ReplicaResponse.Rows(in.readList(1, each -> each.readOptional(RowCodec::read)));
            case CONFIRMED -> new ReplicaResponse.Confirmed(readPartitionBallots(in));
            case PURGED -> new ReplicaResponse.Purged();
            case DIGESTS -> new ReplicaResponse.Digests(in.readList(Long.BYTES, ByteReader::readFixedLong));
            case KEY_PAGE ->
                new ReplicaResponse.KeyPage(
                        in.readList(MIN_ROW_SUMMARY_BYTES, ReplicaMessageCodec::readRowSummary), in.readBoolean());
            case LEADING -> new ReplicaResponse.Leading(in.readBallot());
            case NOT_LEADING -> new ReplicaResponse.NotLeading();
            default -> throw malformed("unknown replica response type");
        };
    }

    private static void writeRowSummary(ByteWriter out, RowSummary summary) {
        out.writeBytes(summary.key());
        out.writeStamp(summary.stamp());
        out.writeBoolean(summary.tombstone());
        out.writeExpiry(summary.expiresAt());
        out.writeVarint(summary.writtenAt());
        out.writeVarint(summary.size());
    }

    private static RowSummary readRowSummary(ByteReader in) {
        return new RowSummary(
                in.readBytes(),
                in.readStamp(),
                in.readBoolean(),
                in.readExpiry(),
                in.readVarint(),
                in.readVarint(Integer.MAX_VALUE));
    }
}
