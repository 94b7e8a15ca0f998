package io.trivet.worker.role;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.worker.store.LaneStore;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.UUID;

/** The database and the threads of a {@link Worker}. The simulation replaces them. */
public interface WorkerMachine {
    /** Starts the lane on an event loop of its own. */
    Future<?> deploy(LaneLoop lane);

    /**
     * Connects a lane to the database, on that lane's loop.
     *
     * @param known the lineage of this run, with the highest commit count that the worker has announced
     */
    Future<? extends LaneStore> connect(Scheduler loop, int lane, DatabaseLineage known);

    /** Keeps the id outside the database, if possible, so that it survives damage. */
    void rememberCluster(UUID id);

    /** Returns the remembered cluster id. Fails with the reason if the settings or the disk forbid a refill. */
    Future<Optional<String>> checkRefill();

    /** Stops the damaged database for good, and keeps it under another name. */
    Future<?> setDatabaseAside();

    /** Whether an operator has yet to delete such a database. Any thread may call this. */
    boolean keepsDamagedDatabase();

    /** Lets the simulation see the protocol's events too. */
    default ConsensusListener observe(ConsensusListener events) {
        return events;
    }
}
