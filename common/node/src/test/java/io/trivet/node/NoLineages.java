package io.trivet.node;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.transport.rpc.MessageBatch;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.UUID;

/** The lineages of a node that knows no database. */
public final class NoLineages implements LineageSource {
    @Override
    public MessageBatch.SenderState senderState() {
        return new MessageBatch.SenderState(Optional.empty(), 0);
    }

    @Override
    public Future<Optional<DatabaseLineage>> latestLineage(UUID identity) {
        return Future.succeededFuture(Optional.empty());
    }

    @Override
    public void recordLineage(DatabaseLineage lineage) {}
}
