package io.trivet.core.data;

import java.util.List;
import java.util.Optional;

/** A transaction's request to the leader of one key. Every step can be repeated. */
public sealed interface TransactionStep extends Operation.Action {

    default Query query() {
        return Query.NOTHING;
    }

    /** Whether this step brings the transaction's id to the anchor. All other steps accept any id. */
    default boolean checksId() {
        return this instanceof WriteIntent claim && claim.anchor.isEmpty() && claim.write.isPresent();
    }

    /** Whether other transactions may be waiting for the one that sends this step. */
    default boolean holdsIntents() {
        return this instanceof WriteIntent claim && claim.anchor.isPresent();
    }

    /**
     * The things that a transaction wants to know about the key.
     *
     * @param maxValueBytes a larger value is left out, and only its size is reported
     */
    record Query(List<Condition> conditions, int maxValueBytes) {
        public static final int NO_VALUE = -1;
        public static final Query NOTHING = new Query(List.of(), NO_VALUE);
    }

    /**
     * Claims the key, and answers the query. See {@link Intent} for the other fields.
     *
     * @param write a put, delete or increment
     * @param maxStoredBytes if the key's present value is larger, the leader only reports its size. An intent
     *     replicates that value again.
     */
    record WriteIntent(
            long attempt,
            int patienceMillis,
            Optional<Intent.Name> anchor,
            Optional<Operation.Action> write,
            Query query,
            int maxStoredBytes)
            implements TransactionStep {
        public static final int ANY_SIZE = Integer.MAX_VALUE;

        public WriteIntent(
                long attempt,
                int patienceMillis,
                Optional<Intent.Name> anchor,
                Optional<Operation.Action> write,
                Query query) {
            this(attempt, patienceMillis, anchor, write, query, ANY_SIZE);
        }
    }

    /** Answers the query without claiming the key. */
    record Inspect(Query query, boolean holdsIntents) implements TransactionStep {}

    /**
     * Ends the attempt that has this intent at the anchor, unless it is already decided.
     *
     * @param decision is empty for an abort, which the anchor does not remember
     * @param others the intents that a commit applies
     */
    record Decide(RowStamp intent, Optional<Decision> decision, List<Intent.Name> others, CommitInfo info)
            implements TransactionStep {
        public Decide(RowStamp intent, Optional<Decision> decision, List<Intent.Name> others) {
            this(intent, decision, others, CommitInfo.NONE);
        }

        public static Decide abort(RowStamp intent) {
            return new Decide(intent, Optional.empty(), List.of());
        }

        public boolean isCommit() {
            return decision.filter(Decision::isCommitted).isPresent();
        }
    }

    /** Applies or drops this intent, if the key still has it. */
    record Resolve(RowStamp intent, boolean apply, CommitInfo info) implements TransactionStep {
        public Resolve(RowStamp intent, boolean apply) {
            this(intent, apply, CommitInfo.NONE);
        }
    }
}
