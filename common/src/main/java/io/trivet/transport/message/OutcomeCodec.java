package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.codec.RecentCodec;
import io.trivet.core.codec.RowCodec;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.WriteReply;
import java.util.List;

/** What became of operations. */
public final class OutcomeCodec {
    private static final int DONE = 0;
    private static final int FOUND = 1;
    private static final int NOT_TAKEN = 2;
    private static final int UNKNOWN = 3;
    private static final int TOO_LARGE = 4;

    /** By their codes. */
    private static final List<Reason> REASONS = List.of(
            Reason.NOT_LEADER,
            Reason.STALE_MAP,
            Reason.OVERLOADED,
            Reason.DEADLINE_EXCEEDED,
            Reason.ID_TOO_OLD,
            Reason.ID_IN_FUTURE);

    private OutcomeCodec() {}

    public static void write(ByteWriter out, OperationResponse performed) {
        out.writeVarint(performed.newestIdMillis());
        write(out, performed.outcome());
    }

    public static OperationResponse read(ByteReader in) {
        long newestIdTime = in.readVarint();
        return new OperationResponse(outcome(in), newestIdTime);
    }

    private static void write(ByteWriter out, OperationOutcome outcome) {
        if (outcome instanceof OperationOutcome.Done done) {
            out.writeByte(DONE);
            write(out, done.reply());
        } else if (outcome instanceof OperationOutcome.Found found) {
            out.writeByte(FOUND);
            out.writeOptional(found.row(), RowCodec::write);
        } else if (outcome instanceof Rejected reason) {
            out.writeByte(NOT_TAKEN);
            out.writeByte(REASONS.indexOf(reason.reason()));
            out.writeVarint(reason.leaderHint() + 1);
            out.writeOperationId(reason.newestId());
        } else if (outcome instanceof OperationOutcome.Unknown) {
            out.writeByte(UNKNOWN);
        } else if (outcome instanceof OperationOutcome.TooLarge large) {
            out.writeByte(TOO_LARGE);
            out.writeVarint(large.size());
        }
    }

    private static OperationOutcome outcome(ByteReader in) {
        return switch (in.readByte()) {
            case DONE -> new OperationOutcome.Done(reply(in));
            case FOUND -> new OperationOutcome.Found(in.readOptional(RowCodec::read));
            case NOT_TAKEN ->
                new Rejected(
                        REASONS.get(in.readByte(REASONS.size() - 1)),
                        in.readVarint(Integer.MAX_VALUE) - 1,
                        in.readOperationId());
            case UNKNOWN -> new OperationOutcome.Unknown();
            case TOO_LARGE -> new OperationOutcome.TooLarge(in.readVarint(Integer.MAX_VALUE));
            default -> throw new IllegalArgumentException("malformed: an unknown outcome");
        };
    }

    private static void write(ByteWriter out, WriteReply reply) {
        out.writeByte(RecentCodec.code(reply.kind()));
        out.writeStamp(reply.etag());
        out.writeVarint(reply.version());
        out.writeVarint(reply.counter());
    }

    private static WriteReply reply(ByteReader in) {
        return new WriteReply(RecentCodec.kind(in.readByte()), in.readStamp(), in.readVarint(), in.readVarint());
    }
}
