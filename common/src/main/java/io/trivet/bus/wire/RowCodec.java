package io.trivet.bus.wire;

import static io.trivet.bus.wire.WireReader.require;

import io.trivet.core.codec.RowPacking;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.VectorClock;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Rows. A byte in front tells which of their parts are as they mostly are, and left out. */
public final class RowCodec {
    static final int LEAST_BYTES = 15;

    private static final int VALUE = 1;
    private static final int ETAG_IS_STAMP = 2;
    private static final int LOCAL_CLOCK = 4;
    private static final int OTHER_CLOCK = 8;
    private static final int ALL = VALUE | ETAG_IS_STAMP | LOCAL_CLOCK | OTHER_CLOCK;

    /** For rows that are kept in memory. */
    public static final RowPacking PACKING = new RowPacking() {
        @Override
        public byte[] pack(Row row) {
            WireWriter out = new WireWriter();
            write(out, row);
            return out.bytes();
        }

        @Override
        public Row unpack(byte[] packed) {
            return read(new WireReader(packed));
        }
    };

    private RowCodec() {}

    static void writeEntry(WireWriter out, Row.Entry entry) {
        out.bytes(entry.key());
        write(out, entry.row());
    }

    static Row.Entry readEntry(WireReader in) {
        return new Row.Entry(in.bytes(), read(in));
    }

    public static void write(WireWriter out, Row row) {
        KeyState state = row.state();
        boolean etagIsStamp = state.etag().equals(row.stamp());
        int clock = clockKind(state.clock());
        out.octet((state.isPresent() ? VALUE : 0) | (etagIsStamp ? ETAG_IS_STAMP : 0) | clock);
        out.stamp(row.stamp());
        if (!etagIsStamp) {
            out.stamp(state.etag());
        }
        out.number(state.version());
        out.time(state.expiresAt());
        out.number(state.writtenAt());
        write(out, state.clock(), clock);
        RecentCodec.write(out, state.recent());
        if (state.content() instanceof KeyState.Content.Value value) {
            out.text(value.mediaType());
            out.bytes(value.bytes());
        }
    }

    public static Row read(WireReader in) {
        int head = in.octet(ALL);
        Stamp stamp = in.stamp();
        Stamp etag = (head & ETAG_IS_STAMP) != 0 ? stamp : etag(in, stamp);
        long version = in.number();
        long expiresAt = in.time();
        long writtenAt = in.number();
        VectorClock clock = clock(in, head & (LOCAL_CLOCK | OTHER_CLOCK));
        var recent = RecentCodec.read(in);
        KeyState.Content content = (head & VALUE) != 0 ? value(in) : KeyState.Content.TOMBSTONE;
        return new Row(stamp, new KeyState(content, etag, version, expiresAt, writtenAt, clock, recent));
    }

    private static Stamp etag(WireReader in, Stamp stamp) {
        Stamp etag = in.stamp();
        require(!etag.equals(stamp), "an ETag that could have been left out");
        return etag;
    }

    private static KeyState.Content value(WireReader in) {
        String type = in.text();
        Bytes bytes = in.bytes();
        return new KeyState.Content.Value(bytes, type);
    }

    private static int clockKind(VectorClock clock) {
        Map<String, Long> counts = clock.counts();
        if (counts.isEmpty()) {
            return 0;
        }
        return counts.size() == 1 && counts.containsKey(VectorClock.LOCAL) ? LOCAL_CLOCK : OTHER_CLOCK;
    }

    private static void write(WireWriter out, VectorClock clock, int kind) {
        if (kind == LOCAL_CLOCK) {
            out.number(clock.count(VectorClock.LOCAL));
        } else if (kind == OTHER_CLOCK) {
            out.list(new TreeMap<>(clock.counts()).entrySet(), (to, count) -> {
                to.text(count.getKey());
                to.number(count.getValue());
            });
        }
    }

    private static VectorClock clock(WireReader in, int kind) {
        return switch (kind) {
            case 0 -> VectorClock.NONE;
            case LOCAL_CLOCK -> new VectorClock(Map.of(VectorClock.LOCAL, in.number()));
            case OTHER_CLOCK -> otherClock(in);
            default -> throw new IllegalArgumentException("malformed: two clocks");
        };
    }

    private static VectorClock otherClock(WireReader in) {
        TreeMap<String, Long> counts = new TreeMap<>();
        int sites = in.count(2);
        for (int i = 0; i < sites; i++) {
            String site = in.text();
            require(counts.isEmpty() || counts.lastKey().compareTo(site) < 0, "sites out of order");
            counts.put(site, in.number());
        }
        VectorClock clock = new VectorClock(Collections.unmodifiableMap(counts));
        require(clockKind(clock) == OTHER_CLOCK, "a clock that has a shorter form");
        return clock;
    }
}
