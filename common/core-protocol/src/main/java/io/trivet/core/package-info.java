/**
 * Trivet's logic, independent of network and database. Start with {@link io.trivet.core.consensus.protocol}.
 *
 * <p>No class in or below this package uses a system clock, random source, thread or I/O directly. Callers supply
 * these, for example as a {@link Scheduler}, so production and the simulation run the same code.
 */
package io.trivet.core;
