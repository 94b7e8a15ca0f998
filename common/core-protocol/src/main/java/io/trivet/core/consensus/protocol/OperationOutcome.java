package io.trivet.core.consensus.protocol;

import io.trivet.core.data.KeyState;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.limit.LimitName;
import java.util.Optional;

/** The outcome of one attempt to run an operation on a worker: completed, rejected or unknown. */
public sealed interface OperationOutcome
        permits OperationOutcome.Done,
                OperationOutcome.Found,
                OperationOutcome.TooLarge,
                OperationOutcome.Rejected,
                OperationOutcome.Unknown,
                StepReply {
    /** The write was applied or declined. */
    record Done(WriteReply reply) implements OperationOutcome {}

    /** The read succeeded. The row comes without its recent operations, and is empty if the key is absent. */
    record Found(Optional<Row> row) implements OperationOutcome {
        /** Includes the history, and the tombstone of a shared key. Only reads that ask for them may get them. */
        public static Found of(RowStamp stamp, KeyState state) {
            boolean known = state.isPresent()
                    || !state.clock().shared().isEmpty()
                    || !state.history().isEmpty();
            KeyState shown = state.withoutRecentOperations().withHistory(state.history());
            return new Found(known ? Optional.of(new Row(stamp, shown)) : Optional.empty());
        }
    }

    /** The value is larger than the read accepts. */
    record TooLarge(int size) implements OperationOutcome {}

    /**
     * This attempt had no effect and never will.
     *
     * @param leaderHint the probable leader, or {@link #NO_HINT}
     * @param newestId with {@link Reason#ID_TOO_OLD}, the newest id of the row; a replacement id should be higher
     * @param limit with {@link Reason#OVERLOADED}, the label of the limit. A gateway may not know it during an upgrade.
     */
    record Rejected(Reason reason, int leaderHint, OperationId newestId, String limit) implements OperationOutcome {
        public static final int NO_HINT = -1;
        public static final Rejected BLOCKED = because(Reason.BLOCKED);
        public static final Rejected DISK_FULL = because(Reason.DISK_FULL);

        public static Rejected because(Reason reason) {
            return new Rejected(reason, NO_HINT, OperationId.NONE, "");
        }

        public static Rejected overloaded(LimitName limit) {
            return new Rejected(Reason.OVERLOADED, NO_HINT, OperationId.NONE, limit.label());
        }

        public static Rejected notLeader(int leaderHint) {
            return new Rejected(Reason.NOT_LEADER, leaderHint, OperationId.NONE, "");
        }

        public static Rejected tooOld(OperationId newestId) {
            return new Rejected(Reason.ID_TOO_OLD, NO_HINT, newestId, "");
        }
    }

    /** The write was sent to the replicas, and may or may not take effect. */
    record Unknown() implements OperationOutcome {}

    /** The reason for a rejection. */
    enum Reason {
        /** This worker does not lead the partition. */
        NOT_LEADER,
        /** The gateway and this worker have different versions of the cluster map. */
        STALE_MAP,
        OVERLOADED,
        /** The deadline passed before the operation started. */
        DEADLINE_EXCEEDED,
        /** The row has dropped ids at least as new as this one, so the operation may be a duplicate. */
        ID_TOO_OLD,
        /** The id is so far in the future that recording it would make all current ids too old. */
        ID_FROM_THE_FUTURE,

        /** A transaction has claimed the key. The leader has already waited, so the attempt can be repeated at once. */
        BLOCKED,
        /** A replica of the key is damaged, and the others cannot tell the right row. */
        DAMAGED,
        /** The write would add data, and no quorum has room for it. */
        DISK_FULL
    }
}
