package io.trivet.bus.wire;

import io.trivet.core.data.DatabaseLineage;

/** How far a database has lived. */
public final class LifeCodec {
    private LifeCodec() {}

    public static void write(WireWriter out, DatabaseLineage life) {
        out.uuid(life.identity());
        out.number(life.incarnation());
        out.fixed(life.nonce());
        out.number(life.timeline());
        out.number(life.commitCount());
    }

    public static DatabaseLineage read(WireReader in) {
        return new DatabaseLineage(in.uuid(), in.number(), in.fixed(), in.number(), in.number());
    }
}
