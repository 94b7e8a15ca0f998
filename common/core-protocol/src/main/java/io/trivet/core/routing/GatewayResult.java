package io.trivet.core.routing;

import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import java.util.Optional;

/** The result of an operation for its client: served, not applied, or unknown. A read is never unknown. */
public sealed interface GatewayResult {
    /** Returns the client's idempotency key, or else the last id that the gateway used. */
    OperationId id();

    /** A worker has served the operation. */
    sealed interface Served extends GatewayResult {
        int worker();
    }

    /** A write was applied or definitively declined. */
    record Done(OperationId id, int worker, WriteReply reply) implements Served {}

    /** A read has returned the key's row, if there is one. */
    record Found(OperationId id, int worker, Optional<Row> row) implements Served {}

    /** A leader has run a step of a transaction. */
    record Stepped(OperationId id, int worker, StepReply outcome) implements Served {}

    /** A read with a size limit found a longer value. */
    record TooLarge(OperationId id, int size) implements GatewayResult {}

    /**
     * This submission was not applied and never will be. An earlier one with the same client id may have been.
     *
     * @param newestId the key's newest id if the leader found {@code id} too old, and otherwise {@code NONE}
     * @param limit with {@link Reason#OVERLOADED}, the label of the limit that was reached
     */
    record NotApplied(OperationId id, Reason reason, OperationId newestId, String limit) implements GatewayResult {
        public NotApplied(OperationId id, Reason reason) {
            this(id, reason, OperationId.NONE, "");
        }

        public static NotApplied overloaded(OperationId id, String limit) {
            return new NotApplied(id, Reason.OVERLOADED, OperationId.NONE, limit);
        }
    }

    /** The write may have been applied, may be applied later, or may never be applied. */
    record Unknown(OperationId id) implements GatewayResult {}

    /** The reason why an operation was not applied. */
    enum Reason {
        /** The gateway was full, or the workers were still overloaded at the deadline. */
        OVERLOADED,
        /** No leader served the operation before its deadline. */
        DEADLINE,
        /** A replica of the key is damaged, and the reachable replicas cannot tell the right row. */
        DAMAGED,
        /** The idempotency key is not a version 7 UUID. */
        ID_NOT_VERSION_7,
        /** The idempotency key is so old that an earlier use may have been forgotten. */
        ID_TOO_OLD,
        /** The idempotency key lies too far in the future. Recording it would make other clients' keys look too old. */
        ID_FROM_THE_FUTURE,
        /** The partition was known to have no quorum, so nothing was sent. */
        NO_QUORUM,
        /** The write would add data, and no quorum has room for it. */
        DISK_FULL
    }
}
