package io.trivet.core.consensus.protocol;

import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.StoredDecision;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.data.WriteReply;
import java.util.Optional;

/** A leader's answer to a {@link TransactionStep}. */
public sealed interface StepReply extends OperationOutcome {

    /**
     * The state of a key before the transaction's write.
     *
     * @param fencingNumber also rises if the key is created and deleted again (rule compare-both-reads)
     * @param failedCondition the position of the query's first condition that does not hold, or {@link #NO_FAILURE}
     * @param size the size of the value, or 0 if the key is absent
     * @param row present if the key exists and the query accepts a value of this size
     * @param intent the stamp of the transaction's intent, or {@link RowStamp#NONE} if the step was an inspection
     * @param reply the result of the intent's write. For an inspection, it is the result that the key remembers.
     * @param proposedTime a time for that write which fits the key's history, or {@link CommitInfo#NO_TIME}
     */
    record Observed(
            long fencingNumber,
            int failedCondition,
            int size,
            Optional<Row> row,
            RowStamp intent,
            Optional<WriteReply> reply,
            long proposedTime)
            implements StepReply {
        public static final int NO_FAILURE = -1;
    }

    /**
     * The fate of the intent that a step has named.
     *
     * @param decision the decision that the key remembers under the step's id. It may belong to another attempt.
     */
    record Ended(Fate fate, Optional<StoredDecision> decision) implements StepReply {}

    /** The index is the code on the wire. */
    enum Fate {
        /** The intent is committed, and stays until the other intents are applied (rule apply-anchor-last). */
        COMMITTING,

        /** This very request has removed the intent. */
        REMOVED,

        /** The key no longer has the intent. */
        GONE,

        /** The intent is gone, and the key may have forgotten the decision (rule commit-unknown-until-proven). */
        FORGOTTEN
    }
}
