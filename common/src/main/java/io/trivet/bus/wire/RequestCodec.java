package io.trivet.bus.wire;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import java.util.List;

/** What leaders ask of members. */
public final class RequestCodec {
    private static final int PREPARE = 0;
    private static final int ACCEPT = 1;
    private static final int READ = 2;
    private static final int CONFIRM = 3;
    private static final int PURGE = 4;
    private static final int DIGEST = 5;
    private static final int FETCH = 6;
    private static final int LEADING = 7;

    private static final int LEAST_HELD_BYTES = 1 + Long.BYTES;

    private RequestCodec() {}

    public static void write(WireWriter out, ReplicaRequest request) {
        if (request instanceof ReplicaRequest.Accept accept) {
            out.octet(ACCEPT);
            out.partition(accept.partition());
            out.ballot(accept.ballot());
            out.list(accept.entries(), RowCodec::writeEntry);
        } else if (request instanceof ReplicaRequest.Confirm confirm) {
            out.octet(CONFIRM);
            out.list(confirm.ballots(), RequestCodec::writeHeld);
        } else if (request instanceof ReplicaRequest.Read read) {
            out.octet(READ);
            out.partition(read.partition());
            out.ballot(read.ballot());
            out.list(read.keys(), WireWriter::bytes);
        } else if (request instanceof ReplicaRequest.ProbeLeader leading) {
            out.octet(LEADING);
            out.partition(leading.partition());
            out.flag(leading.needsQuorum());
        } else if (request instanceof ReplicaRequest.Prepare prepare) {
            out.octet(PREPARE);
            out.partition(prepare.partition());
            out.ballot(prepare.ballot());
            out.fixed(prepare.session());
            ConfigCodec.write(out, prepare.config());
        } else {
            writeBackground(out, request);
        }
    }

    private static void writeBackground(WireWriter out, ReplicaRequest request) {
        if (request instanceof ReplicaRequest.ListKeys fetch) {
            out.octet(FETCH);
            out.partition(fetch.partition());
            out.ballot(fetch.ballot());
            out.number(fetch.bucket() + 1);
            out.bytes(fetch.after());
            out.number(fetch.limit());
        } else if (request instanceof ReplicaRequest.Digest digest) {
            out.octet(DIGEST);
            out.partition(digest.partition());
            out.ballot(digest.ballot());
        } else if (request instanceof ReplicaRequest.Purge purge) {
            out.octet(PURGE);
            out.partition(purge.partition());
            out.ballot(purge.ballot());
            out.bytes(purge.key());
            out.stamp(purge.stamp());
        }
    }

    public static ReplicaRequest read(WireReader in) {
        int kind = in.octet();
        if (kind == CONFIRM) {
            return confirm(in);
        }
        int partition = in.partition();
        return switch (kind) {
            case PREPARE -> new ReplicaRequest.Prepare(partition, in.ballot(), in.fixed(), ConfigCodec.read(in));
            case ACCEPT ->
                new ReplicaRequest.Accept(
                        partition, in.ballot(), in.list(1 + RowCodec.LEAST_BYTES, RowCodec::readEntry));
            case READ -> new ReplicaRequest.Read(partition, in.ballot(), in.list(1, WireReader::bytes));
            case PURGE -> new ReplicaRequest.Purge(partition, in.ballot(), in.bytes(), in.stamp());
            case DIGEST -> new ReplicaRequest.Digest(partition, in.ballot());
            case FETCH ->
                new ReplicaRequest.ListKeys(
                        partition,
                        in.ballot(),
                        in.number(Integer.MAX_VALUE) - 1,
                        in.bytes(),
                        in.number(Integer.MAX_VALUE));
            case LEADING -> new ReplicaRequest.ProbeLeader(partition, in.flag());
            default -> throw new IllegalArgumentException("malformed: an unknown request");
        };
    }

    static void writeHeld(WireWriter out, ReplicaRequest.PartitionBallot held) {
        out.partition(held.partition());
        out.ballot(held.ballot());
    }

    private static ReplicaRequest confirm(WireReader in) {
        List<ReplicaRequest.PartitionBallot> ballots = held(in);
        WireReader.require(!ballots.isEmpty(), "a confirmation of nothing");
        return new ReplicaRequest.Confirm(ballots);
    }

    static List<ReplicaRequest.PartitionBallot> held(WireReader in) {
        return in.list(LEAST_HELD_BYTES, held -> new ReplicaRequest.PartitionBallot(held.partition(), held.ballot()));
    }
}
