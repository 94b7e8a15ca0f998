package io.trivet.core.data;

import java.util.List;
import java.util.Optional;

/** Encodes intents for rows and for messages. */
public final class IntentCodec {
    private static final int MIN_NAME_BYTES = 10;
    private static final int HAS_ANCHOR = 1;
    private static final int HAS_COMMIT_INFO = 2;

    private IntentCodec() {}

    public static void write(ByteWriter out, Intent intent) {
        out.writeStamp(intent.stamp());
        out.writeOperationId(intent.transaction());
        out.writeFixed(intent.attempt());
        out.writeVarint(intent.patienceMillis());
        out.writeByte((intent.anchor().isPresent() ? HAS_ANCHOR : 0)
                | (intent.commitInfo().isPresent() ? HAS_COMMIT_INFO : 0));
        intent.anchor().ifPresent(anchor -> writeName(out, anchor));
        out.writeOptional(intent.next(), (to, next) -> RowCodec.write(to, new Row(next.etag(), next)));
        out.writeList(intent.committed(), IntentCodec::writeName);
        intent.commitInfo().write(out);
    }

    public static Intent read(ByteReader in) {
        RowStamp stamp = in.readStamp();
        OperationId transaction = in.readOperationId();
        long attempt = in.readFixedLong();
        int patienceMillis = in.readVarint(Integer.MAX_VALUE);
        int flags = in.readByte(HAS_ANCHOR | HAS_COMMIT_INFO);
        Optional<Intent.Name> anchor = (flags & HAS_ANCHOR) != 0 ? Optional.of(readName(in)) : Optional.empty();
        Optional<KeyState> next = in.readOptional(IntentCodec::readNext);
        List<Intent.Name> committed = readNames(in);
        CommitInfo info = CommitInfo.readIf((flags & HAS_COMMIT_INFO) != 0, in);
        return new Intent(stamp, transaction, attempt, patienceMillis, anchor, next, committed, info);
    }

    private static KeyState readNext(ByteReader in) {
        Row next = RowCodec.readWithoutTransactions(in);
        ByteReader.require(next.stamp().equals(next.state().etag()), "redundant stamp in an intent");
        return next.state();
    }

    public static void writeName(ByteWriter out, Intent.Name name) {
        out.writeBytes(name.key());
        out.writeStamp(name.stamp());
    }

    public static Intent.Name readName(ByteReader in) {
        return new Intent.Name(in.readBytes(), in.readStamp());
    }

    public static List<Intent.Name> readNames(ByteReader in) {
        return in.readList(MIN_NAME_BYTES, IntentCodec::readName);
    }
}
