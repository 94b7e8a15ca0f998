package io.trivet.process;

import io.trivet.bus.Standing;
import io.trivet.core.data.DatabaseLineage;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What a process knows of databases, its own and others'. */
public interface Witness {
    /** What to say of this process in each parcel. */
    Standing standing();

    /** The furthest life that was seen of this database. Fails while that cannot be said for sure. */
    Future<Optional<DatabaseLineage>> seen(UUID identity);

    /** A database has lived so far. */
    void heard(DatabaseLineage life);

    /** An operator has given these databases up. Only who waits for what others have seen of its own need know. */
    default void givenUp(List<UUID> databases) {}
}
