/** Deterministic clocks, event loops and databases with injectable faults. Start with {@code VirtualTime}. */
package io.trivet.simulation.world;
