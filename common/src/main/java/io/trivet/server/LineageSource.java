package io.trivet.server;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.transport.rpc.MessageBatch;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What a process knows of databases, its own and others'. */
public interface LineageSource {
    /** What to say of this process in each parcel. */
    MessageBatch.SenderState senderState();

    /** The furthest life that was seen of this database. Fails while that cannot be said for sure. */
    Future<Optional<DatabaseLineage>> latestLineage(UUID identity);

    /** A database has lived so far. */
    void recordLineage(DatabaseLineage lineage);

    /** An operator has given these databases up. Only who waits for what others have seen of its own need know. */
    default void markLost(List<UUID> databases) {}
}
