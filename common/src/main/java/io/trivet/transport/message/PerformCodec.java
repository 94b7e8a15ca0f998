package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.consensus.protocol.OperationRequest;

/** Sends of operations. The deadline stays at home: it means nothing on another clock. */
public final class PerformCodec {
    private static final int MARKED = 1;
    private static final int TAKEOVER = 2;

    private PerformCodec() {}

    public static void write(ByteWriter out, OperationRequest send) {
        out.writeByte((send.mayBeDuplicate() ? MARKED : 0) | (send.failover() ? TAKEOVER : 0));
        out.writePartition(send.partition());
        out.writeVarint(send.mapVersion());
        OperationCodec.write(out, send.operation());
    }

    /** With 0 for a deadline, until {@link #due} sets it. */
    public static OperationRequest read(ByteReader in) {
        int head = in.readByte(MARKED | TAKEOVER);
        int partition = in.readPartition();
        long mapVersion = in.readVarint();
        boolean marked = (head & MARKED) != 0;
        boolean takeover = (head & TAKEOVER) != 0;
        return new OperationRequest(partition, OperationCodec.read(in), marked, takeover, 0, mapVersion);
    }

    /** The same with a deadline on this process' clock. */
    public static OperationRequest due(OperationRequest send, long deadline) {
        return new OperationRequest(
                send.partition(),
                send.operation(),
                send.mayBeDuplicate(),
                send.failover(),
                deadline,
                send.mapVersion());
    }
}
