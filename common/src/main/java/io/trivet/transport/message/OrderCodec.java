package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ConfigCodec;
import io.trivet.core.topology.WorkerSet;

/** An operator's orders. */
public final class OrderCodec {
    private static final int DRAIN = 0;
    private static final int UNDRAIN = 1;
    private static final int REMOVE = 2;
    private static final int REBALANCE = 3;
    private static final int RECOVER = 4;

    private OrderCodec() {}

    public static void write(ByteWriter out, AdminCommand order) {
        if (order instanceof AdminCommand.Drain drain) {
            out.writeByte(DRAIN);
            out.writeVarint(drain.worker());
        } else if (order instanceof AdminCommand.Undrain undrain) {
            out.writeByte(UNDRAIN);
            out.writeVarint(undrain.worker());
        } else if (order instanceof AdminCommand.Remove remove) {
            out.writeByte(REMOVE);
            out.writeVarint(remove.worker());
        } else if (order instanceof AdminCommand.Rebalance) {
            out.writeByte(REBALANCE);
        } else if (order instanceof AdminCommand.Recover recover) {
            out.writeByte(RECOVER);
            ConfigCodec.write(out, recover.lost());
        }
    }

    public static AdminCommand read(ByteReader in) {
        return switch (in.readByte()) {
            case DRAIN -> new AdminCommand.Drain(worker(in));
            case UNDRAIN -> new AdminCommand.Undrain(worker(in));
            case REMOVE -> new AdminCommand.Remove(worker(in));
            case REBALANCE -> new AdminCommand.Rebalance();
            case RECOVER -> new AdminCommand.Recover(ConfigCodec.workers(in));
            default -> throw new IllegalArgumentException("malformed: an unknown order");
        };
    }

    private static int worker(ByteReader in) {
        return in.readVarint(WorkerSet.MAX_NUMBER);
    }
}
