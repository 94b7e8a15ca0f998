/**
 * The {@code deploy/demos/strip} command, which injects faults under load and shows what clients notice. Start with
 * {@link io.trivet.benchmark.faults.AvailabilityDemo}.
 */
package io.trivet.benchmark.faults;
