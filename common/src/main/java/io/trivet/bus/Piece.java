package io.trivet.bus;

import static io.trivet.bus.wire.WireReader.require;

import io.trivet.bus.wire.WireReader;
import io.trivet.bus.wire.WireWriter;
import io.vertx.core.buffer.Buffer;

/**
 * A slice of a large parcel. The event bus copies each message several times and cannot interleave messages, so a large
 * parcel in one message would take several times its size and delay all small ones.
 *
 * @param from the address of the sending desk
 * @param parcel a number that the sending desk uses only once
 * @param total the length of the whole parcel
 */
record Piece(String from, long parcel, int total, int index, byte[] bytes) {
    /** With its headers a piece still fits a buffer of 64 KiB. */
    static final int SIZE = 62 << 10;

    /** A full parcel and the largest item after it are far smaller. */
    private static final int MAX_PARCEL = 16 << 20;

    private static final int FORMAT = 0x7F;

    static boolean isPiece(Buffer message) {
        return message.length() > 0 && message.getByte(0) == FORMAT;
    }

    static int count(int total) {
        return (total + SIZE - 1) / SIZE;
    }

    static Piece of(String from, long parcel, Buffer whole, int index) {
        int start = index * SIZE;
        return new Piece(
                from, parcel, whole.length(), index, whole.getBytes(start, Math.min(whole.length(), start + SIZE)));
    }

    Buffer encode() {
        WireWriter header = new WireWriter();
        header.octet(FORMAT);
        header.text(from);
        header.number(parcel);
        header.number(total);
        header.number(index);
        header.number(bytes.length);
        Buffer message = Buffer.buffer(header.length() + bytes.length);
        header.appendTo(message);
        return message.appendBytes(bytes);
    }

    /** @throws IllegalArgumentException for anything that {@link #encode} does not produce */
    static Piece decode(Buffer message) {
        WireReader in = new WireReader(message.getBytes());
        require(in.octet() == FORMAT, "a piece of an unknown format");
        Piece piece = new Piece(
                Topics.read(in), in.number(), in.number(MAX_PARCEL), in.number(count(MAX_PARCEL)), in.array());
        in.end();
        int expected = Math.min(SIZE, piece.total - piece.index * SIZE);
        require(expected > 0 && piece.bytes.length == expected, "a piece that does not fit its parcel");
        return piece;
    }
}
