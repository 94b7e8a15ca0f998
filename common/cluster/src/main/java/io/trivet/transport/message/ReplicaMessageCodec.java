package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.malformed;
import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.consensus.protocol.KeySelection;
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
    private static final int READ_RANGE = 8;
    private static final int SETTLE = 9;
    private static final int READ_STAMP = 10;
    private static final int CHECK_RANGE = 11;

    private static final int MAX_PAGE_ROWS = 10_000;

    // Selections of keys
    private static final int ALL = 0;
    private static final int UNSETTLED = 1;
    private static final int DUE = 2;

    private static final int MIN_PARTITION_BALLOT_BYTES = 1 + Long.BYTES;

    // Responses
    private static final int PROMISED = 0;
    private static final int REFUSED = 1;
    private static final int WRONG_EPOCH = 2;
    private static final int ACCEPTED = 3;
    private static final int ROWS = 4;
    private static final int CONFIRMED = 5;
    private static final int PURGED = 6;
    private static final int RANGE_DIGEST = 7;
    private static final int KEY_PAGE = 8;
    private static final int LEADING = 9;
    private static final int NOT_LEADING = 10;
    private static final int ROW_PAGE = 11;
    private static final int POSITION = 12;
    private static final int STAMP = 13;
    private static final int UNREADABLE = 14;

    private static final int MIN_ROW_SUMMARY_BYTES = 12;

    private ReplicaMessageCodec() {}

    // ---------------------------------------------------------------- requests

    public static void writeRequest(ByteWriter out, ReplicaRequest<?> request) {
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
        } else if (request instanceof ReplicaRequest.ReadStamp read) {
            out.writeByte(READ_STAMP);
            out.writePartition(read.partition());
            out.writeBallot(read.ballot());
            out.writeBytes(read.key());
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
        } else if (request instanceof ReplicaRequest.ListKeys list) {
            out.writeByte(LIST_KEYS);
            out.writePartition(list.partition());
            out.writeBallot(list.ballot());
            writeSelection(out, list.selection());
            out.writeVarint(list.limit());
        } else if (request instanceof ReplicaRequest.Digest digest) {
            out.writeByte(DIGEST);
            out.writePartition(digest.partition());
            out.writeBallot(digest.ballot());
            out.writeBytes(digest.from());
            out.writeVarint(digest.limit());
        } else if (request instanceof ReplicaRequest.CheckRange range) {
            out.writeByte(CHECK_RANGE);
            out.writePartition(range.partition());
            out.writeBallot(range.ballot());
            out.writeBytes(range.from());
            out.writeVarint(range.limit());
        } else if (request instanceof ReplicaRequest.ReadRange range) {
            out.writeByte(READ_RANGE);
            out.writePartition(range.partition());
            out.writeBallot(range.ballot());
            out.writeBytes(range.from());
            out.writeVarint(range.limit());
        } else if (request instanceof ReplicaRequest.Settle settle) {
            out.writeByte(SETTLE);
            out.writePartition(settle.partition());
            out.writeBallot(settle.ballot());
            out.writeVarint(settle.position());
        } else if (request instanceof ReplicaRequest.Purge purge) {
            out.writeByte(PURGE);
            out.writePartition(purge.partition());
            out.writeBallot(purge.ballot());
            out.writeBytes(purge.key());
            out.writeStamp(purge.stamp());
        }
    }

    public static ReplicaRequest<?> readRequest(ByteReader in) {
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
            case READ_STAMP -> new ReplicaRequest.ReadStamp(partition, in.readBallot(), in.readBytes());
            case PURGE -> new ReplicaRequest.Purge(partition, in.readBallot(), in.readBytes(), in.readStamp());
            case DIGEST -> new ReplicaRequest.Digest(partition, in.readBallot(), in.readBytes(), readLimit(in));
            case LIST_KEYS -> new ReplicaRequest.ListKeys(partition, in.readBallot(), readSelection(in), readLimit(in));
            case CHECK_RANGE ->
                new ReplicaRequest.CheckRange(partition, in.readBallot(), in.readBytes(), readLimit(in));
            case READ_RANGE -> new ReplicaRequest.ReadRange(partition, in.readBallot(), in.readBytes(), readLimit(in));
            case SETTLE -> new ReplicaRequest.Settle(partition, in.readBallot(), in.readVarint());
            case PROBE_LEADER -> new ReplicaRequest.ProbeLeader(partition, in.readBoolean());
            default -> throw malformed("unknown replica request type");
        };
    }

    private static int readLimit(ByteReader in) {
        int limit = in.readVarint(MAX_PAGE_ROWS);
        require(limit > 0, "a page without rows");
        return limit;
    }

    private static void writeSelection(ByteWriter out, KeySelection selection) {
        if (selection instanceof KeySelection.All all) {
            out.writeByte(ALL);
            out.writeBytes(all.from());
        } else if (selection instanceof KeySelection.Unsettled unsettled) {
            out.writeByte(UNSETTLED);
            out.writeBytes(unsettled.from());
        } else if (selection instanceof KeySelection.Due due) {
            out.writeByte(DUE);
            out.writeVarint(due.until());
            out.writeVarint(due.fromMillis());
            out.writeBytes(due.from());
        }
    }

    private static KeySelection readSelection(ByteReader in) {
        return switch (in.readByte()) {
            case ALL -> new KeySelection.All(in.readBytes());
            case UNSETTLED -> new KeySelection.Unsettled(in.readBytes());
            case DUE -> new KeySelection.Due(in.readVarint(), in.readVarint(), in.readBytes());
            default -> throw malformed("unknown selection of keys");
        };
    }

    private static void writePartitionBallot(ByteWriter out, ReplicaRequest.PartitionBallot entry) {
        out.writePartition(entry.partition());
        out.writeBallot(entry.ballot());
    }

    private static ReplicaRequest<?> readConfirm(ByteReader in) {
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
        } else if (response instanceof ReplicaResponse.Stamp stored) {
            out.writeByte(STAMP);
            out.writeOptional(stored.stamp(), ByteWriter::writeStamp);
        } else if (response instanceof ReplicaResponse.Unreadable unreadable) {
            out.writeByte(UNREADABLE);
            out.writeBytes(unreadable.key());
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
        } else if (response instanceof ReplicaResponse.RangeDigest range) {
            out.writeByte(RANGE_DIGEST);
            out.writeFixed(range.digest());
            out.writeOptional(range.last(), ByteWriter::writeBytes);
        } else if (response instanceof ReplicaResponse.RowPage page) {
            out.writeByte(ROW_PAGE);
            out.writeList(page.rows(), RowCodec::writeEntry);
            out.writeBoolean(page.hasMore());
        } else if (response instanceof ReplicaResponse.Position next) {
            out.writeByte(POSITION);
            out.writeVarint(next.position());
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
            case STAMP -> new ReplicaResponse.Stamp(in.readOptional(ByteReader::readStamp));
            case UNREADABLE -> new ReplicaResponse.Unreadable(in.readBytes());
            case CONFIRMED -> new ReplicaResponse.Confirmed(readPartitionBallots(in));
            case PURGED -> new ReplicaResponse.Purged();
            case RANGE_DIGEST ->
                new ReplicaResponse.RangeDigest(in.readFixedLong(), in.readOptional(ByteReader::readBytes));
            case ROW_PAGE ->
                new ReplicaResponse.RowPage(in.readList(1 + RowCodec.MIN_BYTES, RowCodec::readEntry), in.readBoolean());
            case POSITION -> new ReplicaResponse.Position(in.readVarint());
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
        out.writeExpiry(summary.dueAt());
    }

    private static RowSummary readRowSummary(ByteReader in) {
        return new RowSummary(in.readBytes(), in.readStamp(), in.readBoolean(), in.readExpiry());
    }
}
