package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.data.Operation;

/** Operations and their actions. */
final class OperationCodec {
    private static final int GET = 0;
    private static final int PUT = 1;
    private static final int DELETE = 2;
    private static final int INCREMENT = 3;
    private static final int TOUCH = 4;

    private OperationCodec() {}

    static void write(ByteWriter out, Operation operation) {
        out.writeOperationId(operation.id());
        out.writeBytes(operation.key());
        write(out, operation.action());
        ConditionCodec.write(out, operation.precondition());
        out.writeFixed(operation.fingerprint());
        out.writeFixed(operation.gateway());
        out.writeOperationId(operation.answeredBelow());
    }

    static Operation read(ByteReader in) {
        return new Operation(
                in.readOperationId(),
                in.readBytes(),
                action(in),
                ConditionCodec.read(in),
                in.readFixedInt(),
                in.readFixedInt(),
                in.readOperationId());
    }

    private static void write(ByteWriter out, Operation.Action action) {
        if (action instanceof Operation.Action.Get get) {
            out.writeByte(GET);
            out.writeVarint(get.maxBytes());
        } else if (action instanceof Operation.Action.Put put) {
            out.writeByte(PUT);
            out.writeBytes(put.value());
            out.writeString(put.mediaType());
            out.writeVarint(put.ttlMillis());
        } else if (action instanceof Operation.Action.Delete) {
            out.writeByte(DELETE);
        } else if (action instanceof Operation.Action.Increment increment) {
            out.writeByte(INCREMENT);
            out.writeFixed(increment.delta());
        } else if (action instanceof Operation.Action.Touch touch) {
            out.writeByte(TOUCH);
            out.writeVarint(touch.ttlMillis());
        }
    }

    private static Operation.Action action(ByteReader in) {
        return switch (in.readByte()) {
            case GET -> new Operation.Action.Get(in.readVarint(Integer.MAX_VALUE));
            case PUT -> new Operation.Action.Put(in.readBytes(), in.readString(), in.readVarint());
            case DELETE -> new Operation.Action.Delete();
            case INCREMENT -> new Operation.Action.Increment(in.readFixedLong());
            case TOUCH -> new Operation.Action.Touch(in.readVarint());
            default -> throw new IllegalArgumentException("malformed: an unknown action");
        };
    }
}
