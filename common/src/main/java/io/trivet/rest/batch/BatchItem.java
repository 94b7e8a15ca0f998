package io.trivet.rest.batch;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import java.util.Optional;

/** One operation of a batch. */
record BatchItem(Bytes key, Operation.Action action, Precondition condition, Optional<OperationId> id) {
    boolean isRead() {
        return action instanceof Operation.Action.Get;
    }
}
