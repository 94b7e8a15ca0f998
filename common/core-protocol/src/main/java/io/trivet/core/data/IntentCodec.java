package io.trivet.core.data;

/** Encodes intents for rows and for messages. */
public final class IntentCodec {
    private static final int MIN_NAME_BYTES = 10;

    private IntentCodec() {}

    public static void write(ByteWriter out, Intent intent) {
        out.writeStamp(intent.stamp());
        out.writeOperationId(intent.transaction());
        out.writeFixed(intent.attempt());
        out.writeVarint(intent.patienceMillis());
        out.writeOptional(intent.anchor(), IntentCodec::writeName);
        out.writeOptional(intent.next(), (to, next) -> RowCodec.write(to, new Row(next.etag(), next)));
        out.writeList(intent.committed(), IntentCodec::writeName);
        out.writeVarint(intent.commitInfo().time());
        out.writeVarint(intent.commitInfo().changedKeys());
    }

    public static Intent read(ByteReader in) {
        return new Intent(
                in.readStamp(),
                in.readOperationId(),
                in.readFixedLong(),
                in.readVarint(Integer.MAX_VALUE),
                in.readOptional(IntentCodec::readName),
                in.readOptional(IntentCodec::readNext),
                in.readList(MIN_NAME_BYTES, IntentCodec::readName),
                new CommitInfo(in.readVarint(), in.readVarint(Integer.MAX_VALUE)));
    }

    private static KeyState readNext(ByteReader in) {
        Row next = RowCodec.readWithoutTransactions(in);
        ByteReader.require(next.stamp().equals(next.state().etag()), "redundant stamp in an intent");
        return next.state();
    }

    private static void writeName(ByteWriter out, Intent.Name name) {
        out.writeBytes(name.key());
        out.writeStamp(name.stamp());
    }

    private static Intent.Name readName(ByteReader in) {
        return new Intent.Name(in.readBytes(), in.readStamp());
    }
}
