package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.TransactionStep;
import io.vertx.core.Future;

/** Sends a leader's {@link TransactionStep}s to the leaders of other keys. */
@FunctionalInterface
public interface StepClient {
    /** For a node that leads no keys of clients. */
    StepClient NONE = (key, step) -> Future.failedFuture("this node does not resolve transactions");

    /** Fails if no leader answers in time. The step may then still take effect. */
    Future<StepReply> send(Bytes key, TransactionStep step);
}
