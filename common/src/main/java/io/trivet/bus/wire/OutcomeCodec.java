package io.trivet.bus.wire;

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

    public static void write(WireWriter out, OperationResponse performed) {
        out.number(performed.newestIdMillis());
        write(out, performed.outcome());
    }

    public static OperationResponse read(WireReader in) {
        long newestIdTime = in.number();
        return new OperationResponse(outcome(in), newestIdTime);
    }

    private static void write(WireWriter out, OperationOutcome outcome) {
        if (outcome instanceof OperationOutcome.Done done) {
            out.octet(DONE);
            write(out, done.reply());
        } else if (outcome instanceof OperationOutcome.Found found) {
            out.octet(FOUND);
            out.optional(found.row(), RowCodec::write);
        } else if (outcome instanceof Rejected why) {
            out.octet(NOT_TAKEN);
            out.octet(REASONS.indexOf(why.reason()));
            out.number(why.leaderHint() + 1);
            out.id(why.newestId());
        } else if (outcome instanceof OperationOutcome.Unknown) {
            out.octet(UNKNOWN);
        } else if (outcome instanceof OperationOutcome.TooLarge large) {
            out.octet(TOO_LARGE);
            out.number(large.size());
        }
    }

    private static OperationOutcome outcome(WireReader in) {
        return switch (in.octet()) {
            case DONE -> new OperationOutcome.Done(reply(in));
            case FOUND -> new OperationOutcome.Found(in.optional(RowCodec::read));
            case NOT_TAKEN ->
                new Rejected(REASONS.get(in.octet(REASONS.size() - 1)), in.number(Integer.MAX_VALUE) - 1, in.id());
            case UNKNOWN -> new OperationOutcome.Unknown();
            case TOO_LARGE -> new OperationOutcome.TooLarge(in.number(Integer.MAX_VALUE));
            default -> throw new IllegalArgumentException("malformed: an unknown outcome");
        };
    }

    private static void write(WireWriter out, WriteReply reply) {
        out.octet(RecentCodec.code(reply.kind()));
        out.stamp(reply.etag());
        out.number(reply.version());
        out.number(reply.counter());
    }

    private static WriteReply reply(WireReader in) {
        return new WriteReply(RecentCodec.kind(in.octet()), in.stamp(), in.number(), in.number());
    }
}
