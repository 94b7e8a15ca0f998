/**
 * Deterministic simulation of the protocol. The real consensus, routing and watch classes run on a simulated network,
 * clock and database. One seed decides every fault, so every run can be replayed.
 *
 * <p>This package implements testing/simulate. Start reading at {@link io.trivet.simulation.node.Simulation}.
 */
package io.trivet.simulation;
