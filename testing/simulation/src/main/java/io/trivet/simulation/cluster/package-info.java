/** A cluster under random faults, and the checks of each run. Start with {@code Simulation} and {@code Invariants}. */
package io.trivet.simulation.cluster;
