package io.trivet.core.transaction;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Decision;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import io.trivet.core.routing.GatewayResult;
import java.util.Map;

/** The result of a transaction for its client. */
public sealed interface TransactionOutcome {
    /**
     * The transaction was committed or definitively declined.
     *
     * @param reads the row of each get whose key exists, also after a decline. It is empty in a replay, and with
     *     {@link Decision.Kind#RESULT_TOO_LARGE}.
     * @param writes the reply to each write after a commit. A delete of an absent key has {@link
     *     WriteReply.Kind#ABSENT}. A replay lacks the replies that their keys have forgotten.
     * @param replayed whether the decision comes from an earlier request with the same id
     * @param attempts how often the gateway has started the transaction; more than 1 after conflicts
     */
    record Decided(
            OperationId id,
            Decision decision,
            Map<Bytes, Row> reads,
            Map<Bytes, WriteReply> writes,
            boolean replayed,
            int attempts)
            implements TransactionOutcome {}

    /** The present values exceed the request's limit. They have at least this size. Nothing has changed. */
    record TooLarge(OperationId id, long bytes) implements TransactionOutcome {}

    /** The id was already used for a different transaction. Nothing has changed. */
    record IdReused(OperationId id) implements TransactionOutcome {}

    /** @param result a {@link GatewayResult.NotApplied} or a {@link GatewayResult.Unknown}, for all its steps */
    record Undecided(GatewayResult result) implements TransactionOutcome {}
}
