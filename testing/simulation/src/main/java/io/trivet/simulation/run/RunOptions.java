package io.trivet.simulation.run;

/**
 * Selects the workload of a run and the details that it records.
 *
 * @param operations the number of client operations; the same seed gives a different history for each number
 * @param watched whether to add watch clients, which also changes the history
 * @param backedUp whether to add backups and restores, which also changes the history
 * @param transactions whether every second client runs transactions
 * @param undo whether an operator turns on the histories of all keys
 * @param sites whether to run linked sites, which have their own clients
 * @param upgrades whether to upgrade the cluster and roll it back meanwhile
 * @param healing whether the nodes have the real time limits, and must heal completely by themselves
 */
public record RunOptions(
        int operations,
        boolean watched,
        boolean backedUp,
        boolean transactions,
        boolean undo,
        boolean sites,
        boolean upgrades,
        boolean healing,
        boolean traced,
        boolean digested) {
    public static final RunOptions DEFAULT =
            new RunOptions(200, false, false, false, false, false, false, false, false, false);

    public RunOptions withWatchers() {
        return new RunOptions(
                operations, true, backedUp, transactions, undo, sites, upgrades, healing, traced, digested);
    }

    public RunOptions withBackups() {
        return new RunOptions(
                operations, watched, true, transactions, undo, sites, upgrades, healing, traced, digested);
    }

    public RunOptions withSites() {
        return new RunOptions(
                operations, watched, backedUp, transactions, undo, true, upgrades, healing, traced, digested);
    }

    public RunOptions withUpgrades() {
        return new RunOptions(
                operations, watched, backedUp, transactions, undo, sites, true, healing, traced, digested);
    }

    public RunOptions withTrace() {
        return new RunOptions(
                operations, watched, backedUp, transactions, undo, sites, upgrades, healing, true, digested);
    }

    public RunOptions withDigest() {
        return new RunOptions(
                operations, watched, backedUp, transactions, undo, sites, upgrades, healing, traced, true);
    }
}
