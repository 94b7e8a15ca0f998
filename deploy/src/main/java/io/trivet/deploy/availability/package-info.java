/**
 * The {@code deploy/demos/strip} command, which injects faults under load and shows what clients notice. Start with
 * {@link io.trivet.deploy.availability.AvailabilityDemo}.
 */
package io.trivet.deploy.availability;
