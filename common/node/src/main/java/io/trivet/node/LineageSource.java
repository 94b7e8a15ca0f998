package io.trivet.node;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.transport.rpc.MessageBatch;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Exchanges database lineages with other nodes, so that a database that was restored from a backup is detected. */
public interface LineageSource {
    /** The state that this node attaches to every message batch. Any event loop may call this. */
    MessageBatch.SenderState senderState();

    /** The most advanced lineage that this node has seen for a database. Fails while this node cannot be sure. */
    Future<Optional<DatabaseLineage>> latestLineage(UUID identity);

    /** Any event loop may call this. */
    void recordLineage(DatabaseLineage lineage);

    /** An operator has declared these databases lost, so a starting worker stops waiting for their workers. */
    default void markLost(List<UUID> databases) {}
}
