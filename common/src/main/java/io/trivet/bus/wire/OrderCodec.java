package io.trivet.bus.wire;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.WorkerSet;

/** An operator's orders. */
public final class OrderCodec {
    private static final int DRAIN = 0;
    private static final int UNDRAIN = 1;
    private static final int REMOVE = 2;
    private static final int REBALANCE = 3;
    private static final int RECOVER = 4;

    private OrderCodec() {}

    public static void write(WireWriter out, AdminCommand order) {
        if (order instanceof AdminCommand.Drain drain) {
            out.octet(DRAIN);
            out.number(drain.worker());
        } else if (order instanceof AdminCommand.Undrain undrain) {
            out.octet(UNDRAIN);
            out.number(undrain.worker());
        } else if (order instanceof AdminCommand.Remove remove) {
            out.octet(REMOVE);
            out.number(remove.worker());
        } else if (order instanceof AdminCommand.Rebalance) {
            out.octet(REBALANCE);
        } else if (order instanceof AdminCommand.Recover recover) {
            out.octet(RECOVER);
            ConfigCodec.write(out, recover.lost());
        }
    }

    public static AdminCommand read(WireReader in) {
        return switch (in.octet()) {
            case DRAIN -> new AdminCommand.Drain(worker(in));
            case UNDRAIN -> new AdminCommand.Undrain(worker(in));
            case REMOVE -> new AdminCommand.Remove(worker(in));
            case REBALANCE -> new AdminCommand.Rebalance();
            case RECOVER -> new AdminCommand.Recover(ConfigCodec.workers(in));
            default -> throw new IllegalArgumentException("malformed: an unknown order");
        };
    }

    private static int worker(WireReader in) {
        return in.number(WorkerSet.MAX_NUMBER);
    }
}
