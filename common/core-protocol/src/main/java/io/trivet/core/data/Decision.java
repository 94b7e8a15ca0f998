package io.trivet.core.data;

/**
 * The verdict on one attempt of a transaction. The anchor remembers it under the transaction's id (T8).
 *
 * @param intent the stamp of the anchor's intent, which names the attempt
 */
public record Decision(RowStamp intent, Verdict verdict) {
    /** Gives the decision the form of a reply, so that {@link RecentOperations} can hold it. */
    public WriteReply toReply() {
        return new WriteReply(
                WriteReply.Kind.CREATED, intent, verdict.index(), verdict.kind().ordinal(), 0);
    }

    /** @throws IllegalArgumentException if the reply does not come from {@link #toReply} */
    public static Decision of(WriteReply reply) {
        Verdict.Kind[] kinds = Verdict.Kind.values();
        ByteReader.require(reply.counter() >= 0 && reply.counter() < kinds.length, "unknown verdict");
        return new Decision(reply.etag(), new Verdict(kinds[(int) reply.counter()], (int) reply.version()));
    }
}
