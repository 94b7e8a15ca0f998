package io.trivet.core.data;

/**
 * The decision on one attempt, which the anchor stores under the transaction's id (rule anchor-remembers-decisions).
 *
 * @param intent the stamp of the anchor's intent, which names the attempt
 */
public record StoredDecision(RowStamp intent, Decision decision) {
    /** Gives the decision the form of a reply, so that {@link RecentOperations} can hold it. */
    public WriteReply toReply() {
        return new WriteReply(
                WriteReply.Kind.CREATED,
                intent,
                decision.index(),
                decision.kind().ordinal(),
                0);
    }

    /** @throws IllegalArgumentException if the reply does not come from {@link #toReply} */
    public static StoredDecision of(WriteReply reply) {
        Decision.Kind[] kinds = Decision.Kind.values();
        ByteReader.require(reply.counter() >= 0 && reply.counter() < kinds.length, "unknown decision");
        return new StoredDecision(reply.etag(), new Decision(kinds[(int) reply.counter()], (int) reply.version()));
    }
}
