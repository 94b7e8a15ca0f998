package io.trivet.core.codec;

import static io.trivet.core.codec.ByteReader.require;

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
    public static final int LEAST_BYTES = 15;

    private static final int VALUE = 1;
    private static final int ETAG_IS_STAMP = 2;
    private static final int LOCAL_CLOCK = 4;
    private static final int OTHER_CLOCK = 8;
    private static final int ALL = VALUE | ETAG_IS_STAMP | LOCAL_CLOCK | OTHER_CLOCK;

    /** For rows that are kept in memory. */
    public static final RowPacking PACKING = new RowPacking() {
        @Override
        public byte[] pack(Row row) {
            ByteWriter out = new ByteWriter();
            write(out, row);
            return out.writeBytes();
        }

        @Override
        public Row unpack(byte[] packed) {
            return read(new ByteReader(packed));
        }
    };

    private RowCodec() {}

    public static void writeEntry(ByteWriter out, Row.Entry entry) {
        out.writeBytes(entry.key());
        write(out, entry.row());
    }

    public static Row.Entry readEntry(ByteReader in) {
        return new Row.Entry(in.readBytes(), read(in));
    }

    public static void write(ByteWriter out, Row row) {
        KeyState state = row.state();
        boolean etagIsStamp = state.etag().equals(row.stamp());
        int clock = clockKind(state.clock());
        out.writeByte((state.isPresent() ? VALUE : 0) | (etagIsStamp ? ETAG_IS_STAMP : 0) | clock);
        out.writeStamp(row.stamp());
        if (!etagIsStamp) {
            out.writeStamp(state.etag());
        }
        out.writeVarint(state.version());
        out.writeExpiry(state.expiresAt());
        out.writeVarint(state.writtenAt());
        write(out, state.clock(), clock);
        RecentCodec.write(out, state.recent());
        if (state.content() instanceof KeyState.Content.Value value) {
            out.writeString(value.mediaType());
            out.writeBytes(value.bytes());
        }
    }

    public static Row read(ByteReader in) {
        int head = in.readByte(ALL);
        Stamp stamp = in.readStamp();
        Stamp etag = (head & ETAG_IS_STAMP) != 0 ? stamp : etag(in, stamp);
        long version = in.readVarint();
        long expiresAt = in.readExpiry();
        long writtenAt = in.readVarint();
        VectorClock clock = clock(in, head & (LOCAL_CLOCK | OTHER_CLOCK));
        var recent = RecentCodec.read(in);
        KeyState.Content content = (head & VALUE) != 0 ? value(in) : KeyState.Content.TOMBSTONE;
        return new Row(stamp, new KeyState(content, etag, version, expiresAt, writtenAt, clock, recent));
    }

    private static Stamp etag(ByteReader in, Stamp stamp) {
        Stamp etag = in.readStamp();
        require(!etag.equals(stamp), "an ETag that could have been left out");
        return etag;
    }

    private static KeyState.Content value(ByteReader in) {
        String type = in.readString();
        Bytes bytes = in.readBytes();
        return new KeyState.Content.Value(bytes, type);
    }

    private static int clockKind(VectorClock clock) {
        Map<String, Long> counts = clock.counts();
        if (counts.isEmpty()) {
            return 0;
        }
        return counts.size() == 1 && counts.containsKey(VectorClock.LOCAL) ? LOCAL_CLOCK : OTHER_CLOCK;
    }

    private static void write(ByteWriter out, VectorClock clock, int kind) {
        if (kind == LOCAL_CLOCK) {
            out.writeVarint(clock.count(VectorClock.LOCAL));
        } else if (kind == OTHER_CLOCK) {
            out.writeList(new TreeMap<>(clock.counts()).entrySet(), (to, count) -> {
                to.writeString(count.getKey());
                to.writeVarint(count.getValue());
            });
        }
    }

    private static VectorClock clock(ByteReader in, int kind) {
        return switch (kind) {
            case 0 -> VectorClock.NONE;
            case LOCAL_CLOCK -> new VectorClock(Map.of(VectorClock.LOCAL, in.readVarint()));
            case OTHER_CLOCK -> otherClock(in);
            default -> throw new IllegalArgumentException("malformed: two clocks");
        };
    }

    private static VectorClock otherClock(ByteReader in) {
        TreeMap<String, Long> counts = new TreeMap<>();
        int sites = in.readCount(2);
        for (int i = 0; i < sites; i++) {
            String site = in.readString();
            require(counts.isEmpty() || counts.lastKey().compareTo(site) < 0, "sites out of order");
            counts.put(site, in.readVarint());
        }
        VectorClock clock = new VectorClock(Collections.unmodifiableMap(counts));
        require(clockKind(clock) == OTHER_CLOCK, "a clock that has a shorter form");
        return clock;
    }
}
