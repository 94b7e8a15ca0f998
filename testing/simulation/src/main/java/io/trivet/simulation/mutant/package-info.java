/** Deliberate bugs, applied as source patches, that the simulation must catch. Start with {@code Mutants}. */
package io.trivet.simulation.mutant;
