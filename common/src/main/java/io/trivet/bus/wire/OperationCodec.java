package io.trivet.bus.wire;

import io.trivet.core.data.Operation;

/** Operations and their actions. */
final class OperationCodec {
    private static final int GET = 0;
    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int INCREMENT = 3;
    private static final int TOUCH = 4;

    private OperationCodec() {}

    static void write(WireWriter out, Operation operation) {
        out.id(operation.id());
        out.bytes(operation.key());
        write(out, operation.action());
        ConditionCodec.write(out, operation.precondition());
        out.fixed(operation.fingerprint());
        out.fixed(operation.gateway());
        out.id(operation.answeredBelow());
    }

    static Operation read(WireReader in) {
        return new Operation(
                in.id(), in.bytes(), action(in), ConditionCodec.read(in), in.fixedInt(), in.fixedInt(), in.id());
    }

    private static void write(WireWriter out, Operation.Action action) {
        if (action instanceof Operation.Action.Get get) {
            out.octet(GET);
            out.number(get.maxBytes());
        } else if (action instanceof Operation.Action.Put put) {
            out.octet(PUT);
            out.bytes(put.value());
            out.text(put.mediaType());
            out.number(put.ttlMillis());
        } else if (action instanceof Operation.Action.Delete) {
            out.octet(DELETE);
        } else if (action instanceof Operation.Action.Increment increment) {
            out.octet(INCREMENT);
            out.fixed(increment.delta());
        } else if (action instanceof Operation.Action.Touch touch) {
            out.octet(TOUCH);
            out.number(touch.ttlMillis());
        }
    }

    private static Operation.Action action(WireReader in) {
        return switch (in.octet()) {
            case GET -> new Operation.Action.Get(in.number(Integer.MAX_VALUE));
            case PUT -> new Operation.Action.Put(in.bytes(), in.text(), in.number());
            case DELETE -> new Operation.Action.Delete();
            case INCREMENT -> new Operation.Action.Increment(in.fixed());
            case TOUCH -> new Operation.Action.Touch(in.number());
            default -> throw new IllegalArgumentException("malformed: an unknown action");
        };
    }
}
