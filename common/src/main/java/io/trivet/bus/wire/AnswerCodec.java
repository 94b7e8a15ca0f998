package io.trivet.bus.wire;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;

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

    public static void write(WireWriter out, ReplicaResponse answer) {
        if (answer instanceof ReplicaResponse.Accepted accepted) {
            out.octet(ACCEPTED);
            out.list(accepted.stored(), WireWriter::flag);
        } else if (answer instanceof ReplicaResponse.Confirmed confirmed) {
            out.octet(CONFIRMED);
            out.list(confirmed.refused(), RequestCodec::writeHeld);
        } else if (answer instanceof ReplicaResponse.Rows rows) {
            out.octet(ROWS);
            out.list(rows.rows(), (to, row) -> to.optional(row, RowCodec::write));
        } else if (answer instanceof ReplicaResponse.Promised promised) {
            out.octet(PROMISED);
            out.ballot(promised.previous());
        } else if (answer instanceof ReplicaResponse.Refused refused) {
            out.octet(REFUSED);
            out.ballot(refused.promised());
        } else if (answer instanceof ReplicaResponse.WrongEpoch wrong) {
            out.octet(WRONG_EPOCH);
            out.optional(wrong.newest(), ConfigCodec::write);
        } else if (answer instanceof ReplicaResponse.Leading leads) {
            out.octet(LEADS);
            out.ballot(leads.ballot());
        } else if (answer instanceof ReplicaResponse.NotLeading) {
            out.octet(LEADS_NOT);
        } else {
            writeBackground(out, answer);
        }
    }

    private static void writeBackground(WireWriter out, ReplicaResponse answer) {
        if (answer instanceof ReplicaResponse.Digests digests) {
            out.octet(DIGESTS);
            out.list(digests.buckets(), WireWriter::fixed);
        } else if (answer instanceof ReplicaResponse.KeyPage page) {
            out.octet(PAGE);
            out.list(page.keys(), AnswerCodec::write);
            out.flag(page.hasMore());
        } else if (answer instanceof ReplicaResponse.Purged) {
            out.octet(PURGED);
        }
    }

    public static ReplicaResponse read(WireReader in) {
        return switch (in.octet()) {
            case PROMISED -> new ReplicaResponse.Promised(in.ballot());
            case REFUSED -> new ReplicaResponse.Refused(in.ballot());
            case WRONG_EPOCH -> new ReplicaResponse.WrongEpoch(in.optional(ConfigCodec::read));
            case ACCEPTED -> new ReplicaResponse.Accepted(in.list(1, WireReader::flag));
            case ROWS -> new ReplicaResponse.Rows(in.list(1, each -> each.optional(RowCodec::read)));
            case CONFIRMED -> new ReplicaResponse.Confirmed(RequestCodec.held(in));
            case PURGED -> new ReplicaResponse.Purged();
            case DIGESTS -> new ReplicaResponse.Digests(in.list(Long.BYTES, WireReader::fixed));
            case PAGE -> new ReplicaResponse.KeyPage(in.list(LEAST_STAMPED_BYTES, AnswerCodec::stamped), in.flag());
            case LEADS -> new ReplicaResponse.Leading(in.ballot());
            case LEADS_NOT -> new ReplicaResponse.NotLeading();
            default -> throw new IllegalArgumentException("malformed: an unknown answer");
        };
    }

    private static void write(WireWriter out, RowSummary key) {
        out.bytes(key.key());
        out.stamp(key.stamp());
        out.flag(key.tombstone());
        out.time(key.expiresAt());
        out.number(key.writtenAt());
        out.number(key.size());
    }

    private static RowSummary stamped(WireReader in) {
        return new RowSummary(in.bytes(), in.stamp(), in.flag(), in.time(), in.number(), in.number(Integer.MAX_VALUE));
    }
}
