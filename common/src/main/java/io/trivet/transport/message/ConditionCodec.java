package io.trivet.transport.message;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;

/** The conditions of writes. Nearly always there is none: one byte. */
final class ConditionCodec {
    private static final int LEAST_ETAG_BYTES = 9;
    private static final int NOT_GIVEN = 0;
    private static final int ANY = 1;
    private static final int TAGS = 2;
    private static final int MATCH = 3;

    private static final int IF_NONE_MATCH = 2;
    private static final int VERSION = 1 << 4;

    private ConditionCodec() {}

    static void write(ByteWriter out, Precondition condition) {
        boolean version = condition.version() != Precondition.ANY_VERSION;
        out.writeByte(
                kind(condition.ifMatch()) | kind(condition.ifNoneMatch()) << IF_NONE_MATCH | (version ? VERSION : 0));
        writeTags(out, condition.ifMatch());
        writeTags(out, condition.ifNoneMatch());
        if (version) {
            out.writeVarint(condition.version());
        }
    }

    static Precondition read(ByteReader in) {
        int head = in.readByte(VERSION | MATCH << IF_NONE_MATCH | MATCH);
        if (head == 0) {
            return Precondition.NONE;
        }
        Match ifMatch = match(in, head & MATCH);
        Match ifNoneMatch = match(in, head >>> IF_NONE_MATCH & MATCH);
        long version = (head & VERSION) != 0 ? in.readVarint() : Precondition.ANY_VERSION;
        ByteReader.require((head & VERSION) == 0 || version != Precondition.ANY_VERSION, "a version that is none");
        return new Precondition(ifMatch, ifNoneMatch, version);
    }

    private static int kind(Match match) {
        if (match instanceof Match.NotGiven) {
            return NOT_GIVEN;
        }
        return match instanceof Match.Any ? ANY : TAGS;
    }

    private static void writeTags(ByteWriter out, Match match) {
        if (match instanceof Match.Tags tags) {
            out.writeList(tags.etags(), ByteWriter::writeStamp);
        }
    }

    private static Match match(ByteReader in, int kind) {
        return switch (kind) {
            case NOT_GIVEN -> Match.NOT_GIVEN;
            case ANY -> Match.ANY;
            case TAGS -> new Match.Tags(in.readList(LEAST_ETAG_BYTES, ByteReader::readStamp));
            default -> throw new IllegalArgumentException("malformed: an unknown condition");
        };
    }
}
