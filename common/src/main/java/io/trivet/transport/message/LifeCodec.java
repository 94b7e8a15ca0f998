package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.data.DatabaseLineage;

/** How far a database has lived. */
public final class LifeCodec {
    private LifeCodec() {}

    public static void write(ByteWriter out, DatabaseLineage life) {
        out.writeUuid(life.identity());
        out.writeVarint(life.incarnation());
        out.writeFixed(life.nonce());
        out.writeVarint(life.timeline());
        out.writeVarint(life.commitCount());
    }

    public static DatabaseLineage read(ByteReader in) {
        return new DatabaseLineage(
                in.readUuid(), in.readVarint(), in.readFixedLong(), in.readVarint(), in.readVarint());
    }
}
