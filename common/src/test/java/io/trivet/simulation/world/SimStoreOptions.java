package io.trivet.simulation.world;

import io.trivet.transport.message.EventBusAddresses;
import java.util.Set;

/**
 * How a {@link SimStore} is made, and what is broken about it: nothing, but in a mutant.
 *
 * @param lanes of the worker
 * @param maxInFlight statements under way at once on the connection that commits
 * @param maxBatch writes in one statement at most
 */
public record SimStoreOptions(int lanes, int maxInFlight, int maxBatch, Set<Flaw> flaws) {
    /** What can be broken. */
    enum Flaw {
        /** A connection neither raises the lane's fence nor do its transactions check it. */
        UNFENCED,
        COMMITS_UNFENCED,
        READS_UNFENCED,
        /** {@link SimStore#checkFence()} does not ask the database, but trusts memory (F11). */
        CONFIRMS_FROM_MEMORY,
        /** A statement that was sent behind a failed one is executed: as PostgreSQL does with autocommitted ones. */
        UNSEQUENCED,
        /** A row is stored whatever is there already. */
        OVERWRITES
    }

    public static SimStoreOptions defaults(int lanes) {
        return new SimStoreOptions(lanes, 2, 64, Set.of());
    }

    public SimStoreOptions withMaxBatch(int writes) {
        return new SimStoreOptions(lanes, maxInFlight, writes, flaws);
    }

    public SimStoreOptions unfenced() {
        return with(Flaw.UNFENCED);
    }

    public SimStoreOptions readingUnfenced() {
        return with(Flaw.READS_UNFENCED);
    }

    public SimStoreOptions confirmingFromMemory() {
        return with(Flaw.CONFIRMS_FROM_MEMORY);
    }

    public SimStoreOptions unsequenced() {
        return with(Flaw.UNSEQUENCED);
    }

    private SimStoreOptions with(Flaw flaw) {
        return new SimStoreOptions(lanes, maxInFlight, maxBatch, Set.of(flaw));
    }

    public boolean has(Flaw flaw) {
        return flaws.contains(flaw);
    }

    public boolean fenceOnConfirm() {
        return !has(Flaw.CONFIRMS_FROM_MEMORY);
    }

    int laneOf(int partition) {
        return EventBusAddresses.laneOf(partition, lanes);
    }
}
