package io.trivet.core.consensus.protocol;

import io.trivet.core.data.OperationId;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import java.util.Optional;

/** What became of an operation at the worker it was sent to: it happened, it did not, or nobody can say. */
public sealed interface OperationOutcome {
    /** It happened: applied, or declined for good. */
    record Done(WriteReply reply) implements OperationOutcome {}

    /** It happened: a read, and what was there, without the operations that the row remembers. */
    record Found(Optional<Row> row) implements OperationOutcome {}

    /** A read found a value of more bytes than it accepts. */
    record TooLarge(int size) implements OperationOutcome {}

    /** It did not happen, and this send of it never will. */
    record Rejected(Reason reason, int leaderHint, OperationId newestId) implements OperationOutcome {
        public static final int NO_HINT = -1;

        public static Rejected because(Reason reason) {
            return new Rejected(reason, NO_HINT, OperationId.NONE);
        }

        public static Rejected notLeader(int leaderHint) {
            return new Rejected(Reason.NOT_LEADER, leaderHint, OperationId.NONE);
        }

        public static Rejected tooOld(OperationId newestId) {
            return new Rejected(Reason.ID_TOO_OLD, NO_HINT, newestId);
        }
    }

    /** A step was begun and its end is not known here. */
    record Unknown() implements OperationOutcome {}

    /** Whether the state forbade it. */
    default boolean isDecline() {
        return this instanceof Done done && done.reply().isDecline();
    }

    /** Why a send was not taken. */
    enum Reason {
        /** Another worker may lead: the hint, if there is one. */
        NOT_LEADER,
        /** The sender's map is older, or newer, than this worker's. */
        STALE_MAP,
        OVERLOADED,
        /** The deadline passed before a step was begun. */
        DEADLINE_EXCEEDED,
        /** The id is not newer than one that has been forgotten: it may have been applied before. */
        ID_TOO_OLD,
        /** The id is so far in the future that recording it would lock others out. */
        ID_IN_FUTURE
    }
}
