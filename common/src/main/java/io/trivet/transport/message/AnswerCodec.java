package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.codec.RowCodec;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.topology.ConfigCodec;

/** What members answer to leaders. */
public final class AnswerCodec {
    private static final int PROMISED = 0;
    private static final int REFUSED = 1;
    private static final int WRONG_EPOCH = 2;
    private static final int ACCEPTED = 3;
    private static final int ROWS = 4;
    private static final int CONFIRMED = 5;
    private static final int PURGED = 6;
    private static final int DIGESTS = 7;
    private static final int PAGE = 8;
    private static final int LEADS = 9;
    private static final int LEADS_NOT = 10;

    private static final int LEAST_STAMPED_BYTES = 13;

    private AnswerCodec() {}

    public static void write(ByteWriter out, ReplicaResponse answer) {
        if (answer instanceof ReplicaResponse.Accepted accepted) {
            out.writeByte(ACCEPTED);
            out.writeList(accepted.stored(), ByteWriter::writeBoolean);
        } else if (answer instanceof ReplicaResponse.Confirmed confirmed) {
            out.writeByte(CONFIRMED);
            out.writeList(confirmed.refused(), ReplicaMessageCodec::writeHeld);
        } else if (answer instanceof ReplicaResponse.Rows rows) {
            out.writeByte(ROWS);
            out.writeList(rows.rows(), (to, row) -> to.writeOptional(row, RowCodec::write));
        } else if (answer instanceof ReplicaResponse.Promised promised) {
            out.writeByte(PROMISED);
            out.writeBallot(promised.previous());
        } else if (answer instanceof ReplicaResponse.Refused refused) {
            out.writeByte(REFUSED);
            out.writeBallot(refused.promised());
        } else if (answer instanceof ReplicaResponse.WrongEpoch wrong) {
            out.writeByte(WRONG_EPOCH);
            out.writeOptional(wrong.newest(), ConfigCodec::write);
        } else if (answer instanceof ReplicaResponse.Leading leads) {
            out.writeByte(LEADS);
            out.writeBallot(leads.ballot());
        } else if (answer instanceof ReplicaResponse.NotLeading) {
            out.writeByte(LEADS_NOT);
        } else {
            writeBackground(out, answer);
        }
    }

    private static void writeBackground(ByteWriter out, ReplicaResponse answer) {
        if (answer instanceof ReplicaResponse.Digests digests) {
            out.writeByte(DIGESTS);
            out.writeList(digests.buckets(), ByteWriter::writeFixed);
        } else if (answer instanceof ReplicaResponse.KeyPage page) {
            out.writeByte(PAGE);
            out.writeList(page.keys(), AnswerCodec::write);
            out.writeBoolean(page.hasMore());
        } else if (answer instanceof ReplicaResponse.Purged) {
            out.writeByte(PURGED);
        }
    }

    public static ReplicaResponse read(ByteReader in) {
        return switch (in.readByte()) {
            case PROMISED -> new ReplicaResponse.Promised(in.readBallot());
            case REFUSED -> new ReplicaResponse.Refused(in.readBallot());
            case WRONG_EPOCH -> new ReplicaResponse.WrongEpoch(in.readOptional(ConfigCodec::read));
            case ACCEPTED -> new ReplicaResponse.Accepted(in.readList(1, ByteReader::readBoolean));
            case ROWS -> new ReplicaResponse.Rows(in.readList(1, each -> each.readOptional(RowCodec::read)));
            case CONFIRMED -> new ReplicaResponse.Confirmed(ReplicaMessageCodec.held(in));
            case PURGED -> new ReplicaResponse.Purged();
            case DIGESTS -> new ReplicaResponse.Digests(in.readList(Long.BYTES, ByteReader::readFixedLong));
            case PAGE ->
                new ReplicaResponse.KeyPage(in.readList(LEAST_STAMPED_BYTES, AnswerCodec::stamped), in.readBoolean());
            case LEADS -> new ReplicaResponse.Leading(in.readBallot());
            case LEADS_NOT -> new ReplicaResponse.NotLeading();
            default -> throw new IllegalArgumentException("malformed: an unknown answer");
        };
    }

    private static void write(ByteWriter out, RowSummary key) {
        out.writeBytes(key.key());
        out.writeStamp(key.stamp());
        out.writeBoolean(key.tombstone());
        out.writeExpiry(key.expiresAt());
        out.writeVarint(key.writtenAt());
        out.writeVarint(key.size());
    }

    private static RowSummary stamped(ByteReader in) {
        return new RowSummary(
                in.readBytes(),
                in.readStamp(),
                in.readBoolean(),
                in.readExpiry(),
                in.readVarint(),
                in.readVarint(Integer.MAX_VALUE));
    }
}
