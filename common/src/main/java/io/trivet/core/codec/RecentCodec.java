package io.trivet.core.codec;

import static io.trivet.core.codec.ByteReader.require;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.WriteReply.Kind;
import java.util.List;

/**
 * What a row remembers of operations: within rows on the wire, and by itself in databases.
 *
 * <p>A key that is written often has many of these, nearly all by one gateway under one ballot: what is as in the
 * entry before it is left out, which a bit in the entry's first byte tells.
 */
public final class RecentCodec {
    /** Of what is stored. Written so that a later release can read what an earlier one stored. */
    private static final int FORMAT = 1;

    private static final int LEAST_ENTRY_BYTES = 23;

    private static final int KIND = 0x0F;
    private static final int SAME_BALLOT = 0x10;
    private static final int SAME_GATEWAY = 0x20;
    private static final int NUMBER = 0x40;
    private static final int ALL = KIND | SAME_BALLOT | SAME_GATEWAY | NUMBER;

    /** By their codes; this order is stored, so it is appended to and never changed. */
    private static final List<Kind> KINDS = List.of(
            Kind.CREATED,
            Kind.REPLACED,
            Kind.DELETED,
            Kind.TOUCHED,
            Kind.ABSENT,
            Kind.PRECONDITION_FAILED,
            Kind.VERSION_CONFLICT,
            Kind.NOT_A_NUMBER,
            Kind.ANOTHER_REQUEST);

    private RecentCodec() {}

    public static byte[] encodeRecentOperations(RecentOperations recent) {
        ByteWriter out = new ByteWriter();
        out.writeByte(FORMAT);
        write(out, recent);
        return out.writeBytes();
    }

    /** @throws IllegalArgumentException for anything that {@link #encodeRecentOperations} does not produce */
    public static RecentOperations decodeRecentOperations(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        require(in.readByte() == FORMAT, "recent operations of an unknown format");
        RecentOperations recent = read(in);
        in.requireEnd();
        return recent;
    }

    static void write(ByteWriter out, RecentOperations recent) {
        boolean dropped = !recent.newestDroppedId().equals(OperationId.NONE);
        out.writeBoolean(dropped);
        if (dropped) {
            out.writeOperationId(recent.newestDroppedId());
        }
        RecentOperations.PackedList operations = recent.operations();
        out.writeVarint(operations.size());
        long ballot = Ballot.NONE.bits();
        int gateway = 0;
        for (int i = 0; i < operations.size(); i++) {
            write(out, operations, i, ballot, gateway);
            ballot = operations.ballot(i);
            gateway = operations.gateway(i);
        }
    }

    static RecentOperations read(ByteReader in) {
        boolean some = in.readBoolean();
        OperationId dropped = some ? in.readOperationId() : OperationId.NONE;
        require(some != dropped.equals(OperationId.NONE), "an id that is none");
        int count = in.readCount(LEAST_ENTRY_BYTES);
        if (count == 0) {
            return some ? RecentOperations.droppedUpTo(dropped) : RecentOperations.NONE;
        }
        RecentOperations.PackedList.Builder operations = new RecentOperations.PackedList.Builder(count);
        long ballot = Ballot.NONE.bits();
        int gateway = 0;
        for (int i = 0; i < count; i++) {
            int head = in.readByte(ALL);
            operations.id(in.readFixedLong(), in.readFixedLong());
            int fingerprint = in.readFixedInt();
            gateway = gateway(in, head, gateway);
            ballot = ballot(in, head, ballot);
            operations
                    .source(fingerprint, gateway)
                    .reply(kind(head & KIND), ballot, in.readVarint(), in.readVarint(), number(in, head));
        }
        return new RecentOperations(operations.build(), dropped);
    }

    public static int code(Kind kind) {
        return KINDS.indexOf(kind);
    }

    public static Kind kind(int code) {
        require(code < KINDS.size(), "an unknown kind of reply");
        return KINDS.get(code);
    }

    private static void write(
            ByteWriter out, RecentOperations.PackedList operations, int at, long ballotBefore, int gatewayBefore) {
        boolean sameBallot = operations.ballot(at) == ballotBefore;
        boolean sameGateway = operations.gateway(at) == gatewayBefore;
        boolean number = operations.counter(at) != 0;
        out.writeByte(code(operations.kind(at))
                | (sameBallot ? SAME_BALLOT : 0)
                | (sameGateway ? SAME_GATEWAY : 0)
                | (number ? NUMBER : 0));
        out.writeFixed(operations.idHigh(at));
        out.writeFixed(operations.idLow(at));
        out.writeFixed(operations.fingerprint(at));
        if (!sameGateway) {
            out.writeFixed(operations.gateway(at));
        }
        if (!sameBallot) {
            out.writeFixed(operations.ballot(at));
        }
        out.writeVarint(operations.step(at));
        out.writeVarint(operations.version(at));
        if (number) {
            out.writeVarint(operations.counter(at));
        }
    }

    private static int gateway(ByteReader in, int head, int before) {
        if ((head & SAME_GATEWAY) != 0) {
            return before;
        }
        int gateway = in.readFixedInt();
        require(gateway != before, "a gateway that could have been left out");
        return gateway;
    }

    private static long ballot(ByteReader in, int head, long before) {
        if ((head & SAME_BALLOT) != 0) {
            return before;
        }
        long ballot = in.readBallot().bits();
        require(ballot != before, "a ballot that could have been left out");
        return ballot;
    }

    private static long number(ByteReader in, int head) {
        if ((head & NUMBER) == 0) {
            return 0;
        }
        long number = in.readVarint();
        require(number != 0, "a number that could have been left out");
        return number;
    }
}
