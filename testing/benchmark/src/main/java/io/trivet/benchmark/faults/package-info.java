/**
 * The {@code testing/bench faults} command, which injects faults under load and shows what clients notice. Start with
 * {@link io.trivet.benchmark.faults.AvailabilityDemo}.
 */
package io.trivet.benchmark.faults;
