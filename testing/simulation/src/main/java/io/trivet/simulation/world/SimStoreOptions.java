package io.trivet.simulation.world;

import io.trivet.transport.message.EventBusAddresses;
import java.util.Set;

/**
 * Configures a {@link SimStore}.
 *
 * @param maxInFlight the limit on commit statements in flight
 * @param maxBatch the limit on writes in one statement
 * @param flaws deliberate bugs, for mutants
 */
public record SimStoreOptions(int lanes, int maxInFlight, int maxBatch, Set<Flaw> flaws) {
    enum Flaw {
        /** Connections neither raise nor check the fence. */
        UNFENCED,
        COMMITS_UNFENCED,
        READS_UNFENCED,
        /**
         * {@link SimStore#checkFence()} succeeds without asking the database. Only a lock makes that safe
         * (rule check-fence-before-confirming).
         */
        CONFIRMS_FROM_MEMORY,
        /** Statements sent after a failed one still run, as in PostgreSQL's autocommit mode. */
        UNSEQUENCED,
        /** A write replaces even a newer row. */
        OVERWRITES
    }

    public static SimStoreOptions defaults(int lanes) {
        return new SimStoreOptions(lanes, 2, 64, Set.of());
    }

    public SimStoreOptions withMaxBatch(int writes) {
        return new SimStoreOptions(lanes, maxInFlight, writes, flaws);
    }

    public SimStoreOptions confirmingFromMemory() {
        return with(Flaw.CONFIRMS_FROM_MEMORY);
    }

    SimStoreOptions with(Flaw flaw) {
        return new SimStoreOptions(lanes, maxInFlight, maxBatch, Set.of(flaw));
    }

    public boolean has(Flaw flaw) {
        return flaws.contains(flaw);
    }

    public boolean fenceOnConfirm() {
        return !has(Flaw.CONFIRMS_FROM_MEMORY);
    }

    public boolean fenceOnCommit() {
        return !has(Flaw.UNFENCED) && !has(Flaw.COMMITS_UNFENCED);
    }

    int laneOf(int partition) {
        return EventBusAddresses.laneOf(partition, lanes);
    }
}
